/** What commands need of disk, replicas, cluster and process. Other modules implement these interfaces. */
@NullMarked
package dev.torc.commands.call.environment;

import org.jspecify.annotations.NullMarked;
