/**
 * The disk abstraction for the journal and snapshots: named files in one directory.
 * {@link dev.torc.storage.FileStorage} is the real one; test implementations lose unsynced data or inject failures.
 * {@link dev.torc.storage.WholeFile} replaces a file atomically.
 */
@NullMarked
package dev.torc.storage;

import org.jspecify.annotations.NullMarked;
