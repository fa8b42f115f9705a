/**
 * One server's part in replication: whether it is a primary or a replica, how that changes, and what waits for
 * replicas. It puts together {@code primary} and {@code replica}; commands see it as
 * {@link dev.torc.commands.call.environment.Replication}.
 */
@NullMarked
package dev.torc.replication;

import org.jspecify.annotations.NullMarked;
