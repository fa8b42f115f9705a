/** HyperLogLogs, beside redis-server. */
@NullMarked
package dev.torc.commands.data.hyperloglog;

import org.jspecify.annotations.NullMarked;
