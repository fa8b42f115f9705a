/**
 * Statistics about the running server. Each event loop mostly has counters of its own and writes them without a lock;
 * readers add the loops up and get slightly old values. Nothing here reads a clock or allocates once it is running.
 */
@NullMarked
package dev.torc.commands.feature.stats;

import org.jspecify.annotations.NullMarked;
