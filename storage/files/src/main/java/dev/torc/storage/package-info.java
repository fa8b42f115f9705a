/**
 * The disk as the journal and the snapshots see it: files by name in one directory.
 * {@link dev.torc.storage.FileStorage} uses the file system. Tests use one in memory that forgets what was not synced,
 * and one that fails on command. {@link dev.torc.storage.WholeFile} writes the files that are replaced as a whole.
 */
@NullMarked
package dev.torc.storage;

import org.jspecify.annotations.NullMarked;
