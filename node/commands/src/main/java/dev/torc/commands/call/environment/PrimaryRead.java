package dev.torc.commands.call.environment;

import java.util.List;

/**
 * Commands that a replica has its primary run for a client. They change nothing, and only the last one's reply counts.
 *
 * @param commands each encoded in RESP
 * @param mayBlock whether the reply may take any time
 */
public record PrimaryRead(Session session, List<byte[]> commands, boolean mayBlock) {
    /** What a connection needs to act as the client. */
    public record Session(String user, int database, int protocol) {}
}
