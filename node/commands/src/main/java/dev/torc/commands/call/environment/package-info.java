/** The interfaces through which commands use the disk, replication, the cluster and the process. */
@NullMarked
package dev.torc.commands.call.environment;

import org.jspecify.annotations.NullMarked;
