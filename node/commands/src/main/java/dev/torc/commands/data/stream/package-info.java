/**
 * Stream commands: {@link dev.torc.commands.data.stream.StreamCommands}. The storage layout is in
 * {@link dev.torc.values.stream}.
 */
@NullMarked
package dev.torc.commands.data.stream;

import org.jspecify.annotations.NullMarked;
