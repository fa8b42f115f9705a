/**
 * Publish and subscribe: the commands, and who listens to which channel.
 *
 * <p>A {@link dev.torc.commands.feature.pubsub.LoopSubscribers} has the subscribers of a channel that belong to one
 * event loop, and only that loop touches it. A publisher encodes a message once and puts it into the mailboxes of the
 * loops that have subscribers. No lock is needed, and the messages of one publisher keep their order.
 */
@NullMarked
package dev.torc.commands.feature.pubsub;

import org.jspecify.annotations.NullMarked;
