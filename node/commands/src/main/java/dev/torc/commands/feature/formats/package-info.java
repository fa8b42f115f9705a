/**
 * Mixed-version support. {@link dev.torc.commands.feature.formats.OlderServers} records the peers' format levels, and
 * commands that would create data they cannot store are refused.
 */
@NullMarked
package dev.torc.commands.feature.formats;

import org.jspecify.annotations.NullMarked;
