package dev.torc.commands.feature.connection;

import dev.torc.protocol.reply.ErrorReply;

/** Errors of the commands about connections and clients. Texts that Redis has too are worded as there. */
final class ConnectionErrors {
    static final ErrorReply TOO_MANY_PREFIXES = ErrorReply.of("ERR clients track too many prefixes");
    static final ErrorReply HELLO_NEEDS_AUTH = ErrorReply.of(
            "NOAUTH HELLO must be called with the client already authenticated, or log in itself: HELLO version AUTH user "
                    + "password");
    static final ErrorReply BAD_CLIENT_ID = ErrorReply.of("ERR Invalid client ID");
    static final ErrorReply CLIENT_ID_NOT_POSITIVE = ErrorReply.of("ERR client-id should be greater than 0");

    static final ErrorReply NO_CHANGES_HERE = ErrorReply.of(
            "ERR this server does not act as primary now, so it cannot say what has changed (expected: the primary)");

    private ConnectionErrors() {}

    static String unknownClientType(String type) {
        return "ERR Unknown client type '" + type + "'";
    }

    static String tooManyConnections(String user) {
        return "QUOTA user '" + user + "' has reached its connection limit";
    }

    static String noSuchUser(String user) {
        return "ERR No such user '" + user + "'";
    }
}
