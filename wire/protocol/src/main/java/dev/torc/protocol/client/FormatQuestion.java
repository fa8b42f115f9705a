package dev.torc.protocol.client;

import java.io.IOException;

/**
 * Asks a Torc server for its format level, without a login. Servers of level 3 and later answer {@code TORC ASK
 * formats}. The two levels before them call themselves the same, but only level 2 knows streams: it refuses XADD
 * without arguments for its length, while level 1 does not know the command. Both check that before the login.
 */
public final class FormatQuestion {
    private static final int WITHOUT_STREAMS = 1;
    private static final int WITH_STREAMS = 2;

    private FormatQuestion() {}

    /** @throws IOException if the server gives no answer that tells its level */
    public static int ask(RespClient server) throws IOException {
        String told;
        try {
            told = server.call("TORC", "ASK", "formats").text();
        } catch (ErrorReplyException e) {
            if (!e.code().equals("ERR") || e.text().startsWith("ERR unknown command")) {
                throw e;
            }
            return askForStreams(server);
        }
        if (!told.matches("[1-9][0-9]{0,3}")) {
            throw new IOException("format level '" + told + "' (expected: 1 to 9999)");
        }
        return Integer.parseInt(told);
    }

    private static int askForStreams(RespClient server) throws IOException {
        try {
            server.call("XADD");
        } catch (ErrorReplyException e) {
            if (e.text().startsWith("ERR unknown command")) {
                return WITHOUT_STREAMS;
            }
            if (e.text().startsWith("ERR wrong number of arguments")) {
                return WITH_STREAMS;
            }
            throw e;
        }
        throw new IOException("it accepts XADD without arguments (expected: an error)");
    }
}
