package dev.torc.proxy.client;

import dev.torc.proxy.resp.CommandWords;
import dev.torc.store.hashing.Xxh3;

/**
 * Remembers which scripts may invalidate tags. A client's later commands wait for such a script, because they could
 * otherwise read a stale value on another shard. A script counts as one until a reply has shown otherwise. One per
 * event loop.
 */
final class InvalidatingScripts {
    static final long NONE = 0;

    private static final int ENTRIES = 1 << 12;

    /** The lowest bit of an entry. The others are the script's ID. */
    private static final long INVALIDATES = 1;

    private final long[] entries = new long[ENTRIES];

    /** Returns an ID for the source, digest or function name in a command. */
    static long idOf(CommandWords words) {
        return Xxh3.hash(words.address(1), words.length(1)) << 1 | Long.MIN_VALUE;
    }

    boolean mayInvalidate(long script) {
        return entries[index(script)] != script;
    }

    /** @param isError an error, such as NOSCRIPT, may have come before the script began */
    void answered(ClientRequest request, boolean isError) {
        long script = request.script;
        int index = index(script);
        if (request.hasAwaitedShards()) {
            entries[index] = script | INVALIDATES;
        } else if (!isError && entries[index] != (script | INVALIDATES)) {
            entries[index] = script;
        }
    }

    private static int index(long script) {
        return (int) (script >>> 1) & (ENTRIES - 1);
    }
}
