package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.script.value.LuaString;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The scripts that clients have sent, until a restart or SCRIPT FLUSH. They have a heap budget. If it is exceeded, the
 * scripts go whose last use is the longest time ago. Clients then get NOSCRIPT and send the text again, as after a
 * restart.
 */
final class ScriptCache {
    static final StateKey<ServerState, ScriptCache> KEY = new StateKey<>(ScriptCache::new);

    /**
     * The heap grows to about twice this size while scripts come and go. That must fit into the memory that the server
     * promises for Java itself.
     */
    private static final long HEAP_BYTES_MAX = 24L << 20;

    /**
     * Minimum time between two notes of a script's use. All event loops share the note, so writing it often would be
     * slow.
     */
    private static final long USE_NOTED_EVERY_MS = 1_000;

    /** A script with the time of its last use. */
    static final class Entry {
        private final Script script;
        private volatile long usedMs;
        private volatile boolean cached = true;

        private Entry(Script script, long usedMs) {
            this.script = script;
            this.usedMs = usedMs;
        }

        boolean isCached() {
            return cached;
        }

        /** Returns the script, and notes that it is in use. */
        Script use(long nowMs) {
            if (nowMs - usedMs > USE_NOTED_EVERY_MS) {
                usedMs = nowMs;
            }
            return script;
        }
    }

    private final ServerState server;
    private final KeyUse keys;
    private final Map<LuaString, Entry> bySource = new ConcurrentHashMap<>();
    private final Map<String, Entry> bySha1 = new ConcurrentHashMap<>();
    private long heapBytes;

    /** Bytes of the scripts that were removed since the cache last had garbage collected. */
    private long removedBytes;

    /** What was alive in the whole heap at that time. */
    private long liveBytes;

    private ScriptCache(ServerState server) {
        this.server = server;
        this.keys = new KeyUse(server.commands().table());
    }

    static ScriptCache of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Returns the script with this text. Compiles it if it is new.
     *
     * @throws ScriptException if the script is invalid
     */
    Entry compiled(LuaString source, long nowMs) {
        Entry known = bySource.get(source);
        return known != null ? known : add(Script.compile(source, keys), nowMs);
    }

    /** Returns the script with this digest in upper or lower case, or null. */
    @Nullable Entry find(String sha1) {
        return bySha1.get(sha1.toLowerCase(Locale.ROOT));
    }

    private synchronized Entry add(Script script, long nowMs) {
        Entry known = bySource.get(script.source());
        if (known != null) {
            return known;
        }
        while (heapBytes + script.heapBytes() > HEAP_BYTES_MAX && !bySha1.isEmpty()) {
            removeOldestTenth();
        }
        collectGarbage();
        Entry entry = new Entry(script, nowMs);
        bySource.put(script.source(), entry);
        bySha1.put(script.sha1(), entry);
        heapBytes += script.heapBytes();
        return entry;
    }

    /**
     * Frees removed scripts when they are many. They lie in the old generation, which the JVM would let grow to the
     * heap's maximum before it collects it. A collection takes longer the more is alive, so it is rarer then.
     */
    private void collectGarbage() {
        if (removedBytes >= Math.max(HEAP_BYTES_MAX, liveBytes)) {
            liveBytes = server.process().heapLiveBytes();
            removedBytes = 0;
        }
    }

    /** Removes many scripts at once, so that a client who sends a new text each time seldom pays for the search. */
    private void removeOldestTenth() {
        record Use(Entry entry, long atMs) {}
        bySha1.values().stream()
                .map(entry -> new Use(entry, entry.usedMs))
                .sorted(Comparator.comparingLong(Use::atMs))
                .limit(1 + bySha1.size() / 10)
                .toList()
                .forEach(use -> remove(use.entry()));
    }

    private void remove(Entry entry) {
        entry.cached = false;
        bySource.remove(entry.script.source());
        bySha1.remove(entry.script.sha1());
        heapBytes -= entry.script.heapBytes();
        removedBytes += entry.script.heapBytes();
    }

    synchronized void clear() {
        bySha1.values().forEach(this::remove);
    }

    int count() {
        return bySha1.size();
    }

    synchronized long heapBytes() {
        return heapBytes;
    }
}
