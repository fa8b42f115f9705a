/**
 * Metadata records that travel with the data into journal, snapshots and replicas, such as libraries of functions.
 * Anybody reads {@link dev.torc.store.notes.Notes}. Only the owner of their {@link dev.torc.store.notes.NotesEditor}
 * adds or removes one: the keyspace, which also reports the change. This package knows hashes and slots, but neither
 * partitions nor records.
 */
@NullMarked
package dev.torc.store.notes;

import org.jspecify.annotations.NullMarked;
