/**
 * Servers of older versions beside this one. Replication and the cluster note their format levels in
 * {@link dev.torc.commands.feature.formats.OlderServers}, and commands that would store more than they can hold are
 * refused.
 */
@NullMarked
package dev.torc.commands.feature.formats;

import org.jspecify.annotations.NullMarked;
