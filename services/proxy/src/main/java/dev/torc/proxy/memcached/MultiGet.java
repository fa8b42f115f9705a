package dev.torc.proxy.memcached;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Splits a "get" of many keys for memcached servers. Each server is asked for its own keys, a few at a time. */
final class MultiGet {
    /** Longest request line in bytes. Memcached treats lines beyond 2048 bytes differently. */
    private static final int LINE_BYTES = 1_700;

    /**
     * Most keys in a request. The proxy holds a whole reply in memory, and other clients of the shared connection wait
     * for it.
     */
    private static final int LINE_KEYS = 16;

    /** The group of servers that has some keys, and the server that answers if that group cannot be reached. */
    record Owner(int group, @Nullable NodeAddress standIn) {}

    /** One of the requests that the "get" is split into. */
    static final class Part {
        private final Owner owner;
        private final StringBuilder line;
        private int keys;

        private Part(Owner owner, String verb) {
            this.owner = owner;
            this.line = new StringBuilder(256).append(verb);
        }

        private void add(String key) {
            line.append(' ').append(key);
            keys++;
        }

        private boolean isFull() {
            return keys == LINE_KEYS || line.length() > LINE_BYTES;
        }

        Owner owner() {
            return owner;
        }

        String text() {
            return line + "\r\n";
        }
    }

    private MultiGet() {}

    /** Splits a request from its current key on. */
    static List<Part> split(MemcachedRequest request, Placement placement) {
        List<Part> parts = new ArrayList<>();
        Map<Owner, Part> open = new HashMap<>();
        do {
            long key = request.keyAddress();
            int length = request.keyLength();
            int group = placement.group(0, key, length);
            Owner owner = new Owner(group, placement.standIn(group, key, length));
            Part part = open.get(owner);
            if (part == null || part.isFull()) {
                part = new Part(owner, request.verb().word());
                parts.add(part);
                open.put(owner, part);
            }
            part.add(Memory.toLatin1(key, length));
        } while (request.nextKey());
        return parts;
    }
}
