/**
 * Streams: entries ordered by their ids, consumer groups, and the entries that consumers have not acknowledged yet.
 *
 * <p>A stream is a {@link dev.torc.values.Collection} of rows, which are ordered by name, so the journal, replicas and
 * snapshots need no special code for it. The first byte of a row's name gives its kind:
 *
 * <pre>
 *   name                        value
 *   0                           facts: see {@link dev.torc.values.stream.StreamMeta}
 *   1, number                   field names that many entries have: their count, then each one as a string
 *   2, group's name             number; last delivered id (2 numbers); entries read + 1; 1 if it has a claim queue
 *   3, group, consumer's name   number; times when it last asked for entries and got some (8 bytes each)
 *   4, consumer                 its name
 *   5, group, id                pending entry: consumer, time of delivery, deliveries, turn in the claim queue
 *   6, consumer, id             empty: this consumer has that pending entry
 *   7, group, time, turn        claim queue: the id of a pending entry
 *   8, producer's name          number
 *   9, producer, idempotent id  time and turn of the message
 *   10, producer, time, turn    message that expires then: its entry's id, its idempotent id
 *   from 16 on: ms, sequence    entry: number of its field names, its values; see {@link dev.torc.values.stream.Entry}
 * </pre>
 *
 * <p>Groups, consumers and producers have numbers, which are never reused. The bytes of numbers have the same order as
 * the numbers themselves ({@link dev.torc.values.stream.Numbers}). An entry's name stores its milliseconds since those
 * of the first entry, which makes it short.
 */
@NullMarked
package dev.torc.values.stream;

import org.jspecify.annotations.NullMarked;
