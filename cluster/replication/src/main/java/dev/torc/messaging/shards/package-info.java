/**
 * Commands that concern all shards of a cluster: the node that gets one passes it on to all primaries, and says who has
 * not confirmed it. A search goes the same way, and brings each primary's answer back.
 */
@NullMarked
package dev.torc.messaging.shards;

import org.jspecify.annotations.NullMarked;
