/**
 * Reads all user-written text: settings, users, passwords, certificates, scripts, queries and traces. Editors and
 * shells add byte order marks, write UTF-16, and end lines in three ways. {@link dev.torc.text.TextFile} normalizes a
 * whole file, and {@link dev.torc.text.TextStream} a stream. Invalid input throws an
 * {@link dev.torc.text.UnreadableTextException} with file and line.
 *
 * <p>{@link dev.torc.text.Plural} formats counts, and {@link dev.torc.text.Progress} a transfer's progress.
 */
@NullMarked
package dev.torc.text;

import org.jspecify.annotations.NullMarked;
