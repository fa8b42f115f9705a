/**
 * The commands on streams: {@link dev.torc.commands.data.stream.StreamCommands}. What a stream is, and how groups and
 * pending entries lie in it, is in {@link dev.torc.values.stream}.
 */
@NullMarked
package dev.torc.commands.data.stream;

import org.jspecify.annotations.NullMarked;
