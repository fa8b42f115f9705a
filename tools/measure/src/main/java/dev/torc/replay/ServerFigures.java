package dev.torc.replay;

import dev.torc.load.wire.Conversation;
import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.Protocol;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.InfoReply;
import java.io.IOException;
import java.util.Map;

/** A server's own figures, from INFO or memcached's statistics. Missing figures are 0 or empty. */
final class ServerFigures {
    private final boolean memcached;
    private final InfoReply figures;

    private ServerFigures(boolean memcached, InfoReply figures) {
        this.memcached = memcached;
        this.figures = figures;
    }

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
        return new ServerFigures(memcached, figures);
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

    long keys() {
        return figures.number(memcached ? "curr_items" : "keys");
    }

    long evicted() {
        return figures.number(memcached ? "evictions" : "evicted_keys");
    }

    /** Returns the size of the data in bytes, as the server counts it. */
    long usedBytes() {
        return figures.number(memcached ? "bytes" : "used_memory");
    }

    /** Returns the memory limit in bytes, or 0 for none. */
    long maxBytes() {
        return figures.number(memcached ? "limit_maxbytes" : "maxmemory");
    }

    String policy() {
        return figures.text("maxmemory_policy");
    }
}
