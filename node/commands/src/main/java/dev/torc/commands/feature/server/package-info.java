/** Commands about the server: settings, statistics, memory, persistence, replication and shutdown. */
@NullMarked
package dev.torc.commands.feature.server;

import org.jspecify.annotations.NullMarked;
