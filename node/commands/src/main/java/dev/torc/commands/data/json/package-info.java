/**
 * The commands on JSON documents. A handler finds places by a path, gathers its edits and its reply, and changes the
 * key last. So a command that fails has changed nothing, and its reply is replaced by the error.
 *
 * <p>A path with {@code $} gets an array with an answer for each match. A legacy path gets one answer, or an error.
 */
@NullMarked
package dev.torc.commands.data.json;

import org.jspecify.annotations.NullMarked;
