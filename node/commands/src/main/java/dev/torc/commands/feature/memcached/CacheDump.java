package dev.torc.commands.feature.memcached;

import dev.torc.memory.Memory;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.store.Keyspace;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;

/** The reply to "stats cachedump CLASS LIMIT": some keys with their sizes and expiry times. */
public final class CacheDump {
    /** Torc has no slab classes, so tools find all entries in this one. */
    static final int SLAB_CLASS = 1;

    private static final int SLAB_CLASSES = 64;
    private static final int REPLY_BYTES_MAX = 2 << 20;
    private static final int KEYS_AT_ONCE = 100;

    /** Most steps of the walk, during which the event loop serves no other client. */
    private static final int STEPS_MAX = 500;

    private final StringBuilder out = new StringBuilder();
    private long wanted;

    private CacheDump(long wanted) {
        this.wanted = wanted;
    }

    /** Returns the reply for the request's two words. A limit of 0 means as many as fit. The caller holds no locks. */
    public static String of(Keyspace keyspace, String slabClass, String limit, long nowMs) {
        if (limit.isEmpty()) {
            return "CLIENT_ERROR bad command line\r\n";
        }
        if (!slabClass.matches("\\d{1,10}") || !limit.matches("\\d{1,10}")) {
            return MemcachedRequest.BAD_FORMAT + "\r\n";
        }
        long id = Long.parseLong(slabClass);
        if (id != SLAB_CLASS) {
            return id < SLAB_CLASSES ? "END\r\n" : "CLIENT_ERROR Illegal slab id\r\n";
        }
        long most = Long.parseLong(limit);
        return new CacheDump(most == 0 ? Long.MAX_VALUE : most).walk(keyspace, nowMs);
    }

    private String walk(Keyspace keyspace, long nowMs) {
        long cursor = 0;
        int steps = 0;
        do {
            cursor = keyspace.walks().scan(MemcachedState.DATABASE, cursor, KEYS_AT_ONCE, nowMs, record -> {
                if (!keyspace.isOutdated(MemcachedState.DATABASE, record, nowMs)) {
                    add(record);
                }
            });
        } while (cursor != 0 && !isFull() && ++steps < STEPS_MAX);
        return out.append("END\r\n").toString();
    }

    private boolean isFull() {
        return wanted == 0 || out.length() >= REPLY_BYTES_MAX;
    }

    private void add(long record) {
        long layout = Record.layout(record);
        if (isFull() || Record.type(record) != Record.STRING || Record.keyLength(layout) > MemcachedRequest.KEY_MAX) {
            return;
        }
        String key = Memory.toLatin1(Record.keyAddress(record, layout), Record.keyLength(layout));
        if (key.isEmpty() || key.chars().anyMatch(c -> c <= ' ')) {
            return; // such a key of a Redis client would break the reply's lines
        }
        long expireAtMs = ProvisionalMark.clientExpireAtMs(record);
        out.append("ITEM ")
                .append(key)
                .append(" [")
                .append(Record.stringLength(record))
                .append(" b; ");
        out.append(expireAtMs == Record.NEVER ? 0 : expireAtMs / 1000).append(" s]\r\n");
        wanted--;
    }
}
