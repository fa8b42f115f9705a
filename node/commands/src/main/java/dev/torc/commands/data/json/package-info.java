/**
 * The commands on JSON documents. A handler evaluates a path, gathers its edits and its reply, and changes the key
 * last, so a failed command changes nothing.
 *
 * <p>A path with {@code $} gets an array with an answer for each match. A legacy path gets one answer, or an error.
 */
@NullMarked
package dev.torc.commands.data.json;

import org.jspecify.annotations.NullMarked;
