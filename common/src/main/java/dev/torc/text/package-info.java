/**
 * The one reader of text that people save: settings, users, passwords, certificates, scripts, queries and traces.
 * Editors and shells add byte order marks, write UTF-16, and end lines in three ways. {@link dev.torc.text.TextFile}
 * undoes that for a whole file, and {@link dev.torc.text.TextStream} for a text of any length. What cannot be read is
 * an {@link dev.torc.text.UnreadableTextException} with file and line.
 *
 * <p>{@link dev.torc.text.Plural} writes a count for people, and {@link dev.torc.text.Progress} how far a transfer is.
 */
@NullMarked
package dev.torc.text;

import org.jspecify.annotations.NullMarked;
