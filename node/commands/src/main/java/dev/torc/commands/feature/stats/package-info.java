/**
 * Server statistics. Most counters are per event loop and unsynchronized, so readers sum them and may see slightly
 * stale values. Nothing here reads a clock, or allocates after startup.
 */
@NullMarked
package dev.torc.commands.feature.stats;

import org.jspecify.annotations.NullMarked;
