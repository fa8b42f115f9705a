/**
 * Metadata records that travel with the data into journal, snapshots and replicas, such as function libraries. Anyone
 * may read {@link dev.torc.store.notes.Notes}. Only the owner of their {@link dev.torc.store.notes.NotesEditor} adds or
 * removes one: the keyspace, which also reports the change. The package does not depend on partitions or records.
 */
@NullMarked
package dev.torc.store.notes;

import org.jspecify.annotations.NullMarked;
