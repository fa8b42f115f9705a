package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.store.hashing.Xxh3;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers which scripts may invalidate tags. A client's later commands wait for such a script, because they could
 * otherwise read a stale value on another shard. A script counts as one until a reply has shown otherwise. A function
 * can be replaced under its name, so it has to show that again every second. One per proxy; thread-safe.
 */
final class InvalidatingScripts {
    static final long NONE = 0;

    private static final int SCRIPTS = 4096;
    private static final int FUNCTIONS = 256;
    private static final long TRUST_NS = TimeUnit.SECONDS.toNanos(1);

    /** The low bits of an entry. Without {@link #INVALIDATES}, it is a script's ID. */
    private static final long INVALIDATES = 1;

    private static final long IS_FUNCTION = 2;

    /** The scripts, followed by the functions. */
    private final AtomicLongArray entries = new AtomicLongArray(SCRIPTS + FUNCTIONS);

    private volatile long forgottenNs;
    private volatile long changedNs;
    private volatile boolean hasChanged;

    /** Returns an ID for the source, digest or function name in a command. */
    static long idOf(CommandSpec spec, CommandWords words) {
        long kind = spec.name().equals("fcall") ? IS_FUNCTION : 0;
        return Xxh3.hash(words.address(1), words.length(1)) << 2 | kind | Long.MIN_VALUE;
    }

    boolean mayInvalidate(long script, long nowNs) {
        if ((script & IS_FUNCTION) != 0) {
            // What is learned while a change spreads is forgotten a second later.
            if (hasChanged && nowNs - changedNs < 2 * TRUST_NS) {
                return true;
            }
            if (Math.abs(nowNs - forgottenNs) >= TRUST_NS) {
                forgetHarmlessFunctions();
                forgottenNs = nowNs;
            }
        }
        return entries.get(index(script)) != script;
    }

    /** Notes that a client of this proxy is changing the functions. */
    void functionsChange(long nowNs) {
        changedNs = nowNs;
        hasChanged = true;
    }

    private void forgetHarmlessFunctions() {
        for (int i = SCRIPTS; i < entries.length(); i++) {
            entries.updateAndGet(i, entry -> (entry & INVALIDATES) == 0 ? NONE : entry);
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
        int hash = (int) (script >>> 2);
        return (script & IS_FUNCTION) == 0 ? hash & (SCRIPTS - 1) : SCRIPTS + (hash & (FUNCTIONS - 1));
    }
}
