package dev.torc.commands.feature.pubsub;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands for channels. Texts that Redis has too are worded as there. */
final class PubSubErrors {
    static final ErrorReply TOO_MANY_SUBSCRIPTIONS =
            ErrorReply.of("ERR too many subscriptions (expected: 128 MB of the heap for all clients together)");
    static final ErrorReply MESSAGE_TOO_LONG = ErrorReply.of("ERR message too long (expected: at most 64 MB)");

    private PubSubErrors() {}
}
