package dev.torc.proxy.client;

import dev.torc.proxy.resp.CommandWords;
import dev.torc.store.hashing.Xxh3;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers which scripts may invalidate tags. A client's later commands wait for such a script, because they could
 * otherwise read a stale value on another shard. Every script is assumed to invalidate until it has run without waiting
 * for other shards. If it invalidates later on, {@link Retries} repeats the reads behind it. One per proxy;
 * thread-safe.
 */
final class InvalidatingScripts {
    static final long NONE = 0;

    private static final int SCRIPTS = 4096;

    /** The lowest bit of an entry. The others are a script's ID. */
    private static final long INVALIDATES = 1;

    private final AtomicLongArray entries = new AtomicLongArray(SCRIPTS);

    /** Returns an ID for the source, digest or function name in a command. */
    static long idOf(CommandWords words) {
        return Xxh3.hash(words.address(1), words.length(1)) << 1 | Long.MIN_VALUE;
    }

    boolean mayInvalidate(long script) {
        return entries.get(index(script)) != script;
    }

    /** Forgets all scripts, because a function may be replaced under its name. */
    void clear() {
        for (int i = 0; i < SCRIPTS; i++) {
            entries.setRelease(i, NONE);
        }
    }

    /** @param isError an error, such as NOSCRIPT, may have come before the script began */
    void answered(ClientRequest request, boolean isError) {
        long script = request.script;
        int index = index(script);
        long known = entries.get(index);
        if (request.hasAwaitedShards()) {
            entries.set(index, script | INVALIDATES);
        } else if (!isError && (known & ~INVALIDATES) != script) {
            entries.compareAndSet(index, known, script);
        }
    }

    private static int index(long script) {
        return (int) (script >>> 1) & (SCRIPTS - 1);
    }
}
