package dev.torc.replay;

import dev.torc.load.wire.Conversation;
import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.Protocol;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.util.Map;

/**
 * A server's own figures, from INFO or memcached's statistics. Missing figures are 0 or empty.
 *
 * @param usedBytes the size of the data, as the server counts it
 * @param maxBytes the memory limit, or 0 for none
 */
record ServerFigures(long keys, long evicted, long usedBytes, long maxBytes, String policy) {

    /** Reads the figures on a new connection. If the server refuses, all figures are 0. */
    static ServerFigures ask(Endpoint endpoint) throws IOException {
        boolean memcached = endpoint.protocol() == Protocol.MEMCACHED;
        InfoReply figures = new InfoReply(Map.of());
        try (Conversation conversation = endpoint.converse()) {
            if (memcached) {
                figures = InfoReply.parse(conversation.askLine("stats").replace("STAT ", ""), ' ');
            } else {
                figures = InfoReply.parse(conversation.ask("INFO"));
                figures.fields().put("keys", conversation.ask("DBSIZE"));
            }
        } catch (ErrorReplyException e) {
            // What the server has not told is 0.
        }
        return new ServerFigures(
                figures.number(memcached ? "curr_items" : "keys"),
                figures.number(memcached ? "evictions" : "evicted_keys"),
                figures.number(memcached ? "bytes" : "used_memory"),
                figures.number(memcached ? "limit_maxbytes" : "maxmemory"),
                figures.text("maxmemory_policy"));
    }

    /** Deletes all of the server's data, or only the database that its address names. */
    static void flush(Endpoint endpoint) throws IOException {
        try (Conversation conversation = endpoint.converse()) {
            if (endpoint.protocol() == Protocol.MEMCACHED) {
                conversation.askLine("flush_all");
            } else {
                conversation.ask(endpoint.database() == null ? "FLUSHALL" : "FLUSHDB");
            }
        }
    }
}
