package dev.torc.replay;

import dev.torc.load.wire.Conversation;
import dev.torc.load.wire.Endpoint;
import dev.torc.load.wire.Protocol;
import dev.torc.protocol.client.ErrorReplyException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** A server's own figures, from INFO or memcached's statistics. Missing figures are 0 or empty. */
final class ServerFigures {
    private final boolean memcached;
    private final Map<String, String> figures;

    private ServerFigures(boolean memcached, Map<String, String> figures) {
        this.memcached = memcached;
        this.figures = figures;
    }

    /** Reads the figures on a new connection. If the server refuses, all figures are 0. */
    static ServerFigures ask(Endpoint endpoint) throws IOException {
        boolean memcached = endpoint.protocol() == Protocol.MEMCACHED;
        Map<String, String> figures = new HashMap<>();
        try (Conversation conversation = endpoint.converse()) {
            if (memcached) {
                parse(conversation.askLine("stats").replace("STAT ", ""), " ", figures);
            } else {
                parse(conversation.ask("INFO"), ":", figures);
                figures.put("keys", conversation.ask("DBSIZE"));
            }
        } catch (ErrorReplyException e) {
            return new ServerFigures(memcached, figures);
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

    private static void parse(String text, String separator, Map<String, String> figures) {
        text.lines().forEach(line -> {
            int at = line.indexOf(separator);
            if (at > 0) {
                figures.put(line.substring(0, at), line.substring(at + 1).strip());
            }
        });
    }

    long keys() {
        return number(memcached ? "curr_items" : "keys");
    }

    long evicted() {
        return number(memcached ? "evictions" : "evicted_keys");
    }

    /** Returns the size of the data in bytes, as the server counts it. */
    long usedBytes() {
        return number(memcached ? "bytes" : "used_memory");
    }

    /** Returns the memory limit in bytes, or 0 for none. */
    long maxBytes() {
        return number(memcached ? "limit_maxbytes" : "maxmemory");
    }

    String policy() {
        return figures.getOrDefault("maxmemory_policy", "");
    }

    private long number(String name) {
        try {
            return Long.parseLong(figures.getOrDefault(name, "0"));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
