/**
 * Multi-region data. Each region has its own cluster, and relays carry events between them. This package creates events
 * and merges those of others. Events are opaque to relays.
 *
 * <p><b>Commands.</b> They concern database 0. Like any command with keys, REGION CHANGED and MERGE take keys of one
 * hash slot in a cluster.
 *
 * <pre>
 * REGION CHANGED key [key …]               for each key its event, or nil if this region has nothing to tell of it
 * REGION OUTDATED key [key …]              for each key a short event that makes others forget their older value
 * REGION STATE key                         its event, also if only other regions have written it
 * REGION PAST text number                  takes over a backup's record of earlier invalidations
 * REGION MERGE key event [key event …]     for each key 1 changed, 0 older or equal, or an error
 * REGION FORGET TAG hash [hash …]          another region invalidated these tags; on all shards; OK
 * REGION FORGET SLOTS first last           forgets all keys in invalidate mode; on all shards; OK
 * REGION MATCH pattern time slots cursor origin
 *                                          follows another region's INVALIDATE MATCH; slots left, next cursor
 * REGION SHARDS                            for each shard: name, host and port of its primary, slots
 * REGION INVALIDATE origin hash number …   follows another region's INVALIDATE TAG
 * REGION HISTORY part                      the invalidations of tags and patterns that this server remembers
 * REGION RETOLD hash number …              applies those of another region; on all shards; OK
 * REGION RETAIN floor slots cursor list origin
 *                                          ends old tagged values that are not listed; slots left, next cursor
 * REGION DIGEST first last                 for each slot a digest of its replicated keys: equal if these are equal
 * REGION EVENTS slot cursor [TAGGED]       next cursor (0: the end), and a list: key, event, key, event …
 * REGION INFO                              a map: region, number, clock, counters
 * </pre>
 *
 * <p>MATCH, RETAIN, DIGEST and EVENTS take hash slots. Placement rules divide each among shards ({@code KeyShare}).
 *
 * <p><b>Events</b> describe the key's current state, not a change, so a relay may drop all but the last event of a key,
 * send it twice, or late. It asks for events when it sends them.
 *
 * <p><b>What is sent.</b> Relays find the keys in the journal. A write without an effect gets there by
 * {@link dev.torc.commands.feature.region.DeclaredChanges}.
 *
 * <p><b>Invalidate mode</b> is the default. An event says that the key has a value with this digest, or none. Another
 * region drops its value unless the digest matches. Like an eviction, that produces no event.
 *
 * <p><b>Replicate mode</b> is for keys that match {@code region-replicate}. An event has the whole state, with the
 * {@code Stamp}s of its parts. The states are CRDTs. The merge of two is their least upper bound: regions converge
 * regardless of order and duplicates. Eviction and expiry stay local.
 *
 * <p><b>How writes get stamps.</b> {@link dev.torc.commands.feature.region.WriteStamps} runs each command that writes.
 * Meanwhile {@code OwnWrites} notes which replicated keys change. After the command, under the same locks, their stamps
 * are written to the hidden database ({@code StampRecords}). {@code StampTidying} removes them later.
 *
 * <p><b>Lost journal.</b> If a relay cannot know which keys have changed, anti-entropy repair runs both ways: other
 * regions forget the slots (REGION FORGET SLOTS), and slots with another REGION DIGEST get all REGION EVENTS. A
 * replicated value is not forgotten for that, because it may be the last copy. Lost invalidations are sent again
 * (REGION HISTORY). If those are no longer known, only the tagged values that survived them are kept (REGION RETAIN).
 */
@NullMarked
package dev.torc.commands.feature.region;

import org.jspecify.annotations.NullMarked;
