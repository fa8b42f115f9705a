/** Commands on HyperLogLogs, which are strings in a format of their own, see docs/format/hyperloglog.md. */
@NullMarked
package dev.torc.commands.data.hyperloglog;

import org.jspecify.annotations.NullMarked;
