package dev.torc.protocol.client;

import java.io.IOException;

/** Asks a Torc server for its format level, which needs no login, and refuses servers that are older than 1.2.0. */
public final class FormatQuestion {
    /** The format level of 1.2.0, which is the oldest version that this one works with. */
    public static final int OLDEST_PEER = 6;

    /** Follows the name of a peer below {@link #OLDEST_PEER}, and gives the upgrade step. */
    public static final String TOO_OLD = "runs a version of Torc older than 1.2.0."
            + " Upgrade to 1.2.0 first, or stop all machines and upgrade them together";

    /** Thrown for a server below {@link #OLDEST_PEER}. */
    public static final class TooOldException extends IOException {
        TooOldException(String server) {
            super(server + " " + TOO_OLD);
        }
    }

    private FormatQuestion() {}

    /** @throws IOException if the server gives no answer that tells its level */
    public static int ask(RespClient server) throws IOException {
        String told = server.call("TORC", "ASK", "formats").text();
        if (!isLevel(told)) {
            throw new IOException("format level '" + told + "' (expected: 1 to 9999)");
        }
        return Integer.parseInt(told);
    }

    /**
     * Asks a server, and passes its reply to {@link #requireSupported(RespValue, String)}.
     *
     * @throws ErrorReplyException if the server turns the connection away, so that no later command would get the
     *     reason
     */
    public static void requireSupported(RespClient server, String name) throws IOException {
        try {
            requireSupported(server.call("TORC", "ASK", "formats"), name);
        } catch (ErrorReplyException e) {
            if (e.code().equals("DENIED") || e.text().startsWith("ERR max number")) {
                throw e;
            }
        }
    }

    /**
     * Checks a reply to {@code TORC ASK formats}. A server that tells no level passes, because it may be Redis.
     *
     * @param name what the message calls the server
     */
    public static void requireSupported(RespValue reply, String name) throws IOException {
        if (isLevel(reply.text()) && Integer.parseInt(reply.text()) < OLDEST_PEER) {
            throw new TooOldException(name);
        }
    }

    private static boolean isLevel(String text) {
        return text.matches("[1-9][0-9]{0,3}");
    }
}
