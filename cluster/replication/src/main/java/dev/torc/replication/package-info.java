/**
 * A server's replication role, role changes, and waiting for replicas. It combines {@code primary} and {@code replica},
 * and commands see it as {@link dev.torc.commands.call.environment.Replication}.
 */
@NullMarked
package dev.torc.replication;

import org.jspecify.annotations.NullMarked;
