/**
 * Commands that concern all shards of a cluster: the node that gets one passes it on to all primaries, and says who has
 * not confirmed it.
 */
@NullMarked
package dev.torc.messaging.shards;

import org.jspecify.annotations.NullMarked;
