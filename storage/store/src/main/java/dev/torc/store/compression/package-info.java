/**
 * The parts of transparent compression that know nothing of records: zstd, dictionaries, and the decisions when to
 * train and which keys are hot. {@code dev.torc.store.Compression} describes the whole.
 */
@NullMarked
package dev.torc.store.compression;

import org.jspecify.annotations.NullMarked;
