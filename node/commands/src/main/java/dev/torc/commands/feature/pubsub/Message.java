package dev.torc.commands.feature.pubsub;

import dev.torc.protocol.reply.PushText;

/**
 * A message, encoded once for all receivers.
 *
 * @param body channel and text, as two bulk strings
 */
public record Message(byte[] channel, byte[] body) {
    public static Message of(byte[] channel, byte[] text) {
        return new Message(
                channel,
                PushText.ofBulks(channel.length, text.length)
                        .bulk(channel)
                        .bulk(text)
                        .toBytes());
    }

    /** Creates a message from a text outside the heap. */
    public static Message of(byte[] channel, long text, int length) {
        return new Message(
                channel,
                PushText.ofBulks(channel.length, length)
                        .bulk(channel)
                        .bulk(text, length)
                        .toBytes());
    }
}
