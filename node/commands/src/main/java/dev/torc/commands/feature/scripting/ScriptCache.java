package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.QuotaItem;
import dev.torc.commands.feature.quota.QuotaUsage;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.script.value.LuaString;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The scripts that clients have sent, until a restart or SCRIPT FLUSH. Of those that only EVAL has sent, the last 500
 * are kept, as in Redis. All together have a heap budget. The scripts of the {@linkplain QuotaUsage largest holder} go
 * first, and among them those whose last use is the longest time ago. Clients then get NOSCRIPT and send the text
 * again, as after a restart.
 */
public final class ScriptCache {
    static final StateKey<ServerState, ScriptCache> KEY = new StateKey<>(ScriptCache::new);

    /**
     * The heap grows to about twice this size while scripts come and go. That must fit into the memory that the server
     * promises for Java itself.
     */
    private static final long HEAP_BYTES_MAX = 24L << 20;

    private static final int EVALUATED_MAX = 500;

    /**
     * A script that other nodes should have too.
     *
     * @param number grows with each offer, from 1
     * @param isCopy whether another node has sent it
     */
    public record Offer(long number, LuaString source, boolean isCopy) {}

    /** A script with the age of its last use. */
    final class Entry extends QuotaItem {
        private final Script script;
        private volatile long used = clock;
        private volatile boolean cached = true;
        private final long added = used;

        /** The last use that the order of {@link #evaluated} knows. */
        private long ranked = added;

        /** Its number among the {@link Offer}s, or 0. */
        private volatile long offered;

        private boolean isCopy;

        private Entry(Script script, QuotaOwner sender) {
            super(sender);
            this.script = script;
        }

        boolean isCached() {
            return cached;
        }

        /** Returns the script, and notes that it is in use. */
        Script use() {
            long now = clock;
            if (used != now) { // all event loops share the note, so writing it each time would be slow
                used = now;
            }
            return script;
        }
    }

    private final ServerState server;
    private final CommandRegistry commands;
    private final Map<LuaString, Entry> bySource = new ConcurrentHashMap<>();
    private final Map<String, Entry> bySha1 = new ConcurrentHashMap<>();

    /** The scripts that SCRIPT LOAD has not sent, by their last known use. A use takes no lock to change it. */
    private final SortedSet<Entry> evaluated = new TreeSet<>(
            Comparator.<Entry>comparingLong(entry -> entry.ranked).thenComparingLong(entry -> entry.added));

    /** Counts the scripts that were added. It orders uses as finely as an eviction needs. */
    private volatile long clock;

    private final QuotaUsage<Entry> holdings = new QuotaUsage<>();

    /** Bytes of the scripts that were removed since the cache last had garbage collected. */
    private long removedBytes;

    /** What was alive in the whole heap at that time. */
    private long liveBytes;

    private long offers;
    private volatile Runnable onOffer = () -> {};

    private ScriptCache(ServerState server) {
        this.server = server;
        this.commands = server.commands();
        server.whenForgotten(holdings::close);
    }

    public static ScriptCache of(ServerState server) {
        return server.states().get(KEY);
    }

    /**
     * Returns the script with this text, for EVAL. Compiles it if it is new.
     *
     * @throws CommandException if the script is invalid
     */
    Entry evaluate(LuaString source, Client sender) {
        Entry known = bySource.get(source);
        return known != null ? known : add(Script.compile(source, commands), sender, false);
    }

    /**
     * Returns the script with this text, for SCRIPT LOAD. From now on only the heap budget can evict it.
     *
     * @throws CommandException if the script is invalid
     */
    Script load(LuaString source, Client sender) {
        Entry known = bySource.get(source);
        return add(known != null ? known.script : Script.compile(source, commands), sender, true)
                .use();
    }

    /** Returns the script with this digest in upper or lower case, or null. */
    @Nullable Entry find(String sha1) {
        Entry entry = bySha1.get(sha1.toLowerCase(Locale.ROOT));
        if (entry != null && entry.offered == 0) {
            offer(entry);
        }
        return entry;
    }

    /** Returns the text of the script with this digest, or null. */
    public byte @Nullable [] source(String sha1) {
        return find(sha1) instanceof Entry entry ? entry.use().source().bytes() : null;
    }

    private synchronized void offer(Entry entry) {
        if (entry.offered == 0) {
            entry.offered = ++offers;
            onOffer.run();
        }
    }

    /** Sets a short action for each new {@link Offer}. */
    public void onOffer(Runnable action) {
        onOffer = action;
    }

    /** Returns the cached scripts that were offered after a number, in order. */
    public synchronized List<Offer> offersAfter(long number) {
        return bySha1.values().stream()
                .filter(entry -> entry.offered > number)
                .map(entry -> new Offer(entry.offered, entry.script.source(), entry.isCopy))
                .sorted(Comparator.comparingLong(Offer::number))
                .toList();
    }

    /**
     * Returns the evaluated script whose last use is the longest time ago. It ranks those anew that were used since.
     */
    private Entry oldestEvaluated() {
        while (evaluated.first().ranked != evaluated.first().used) {
            Entry entry = evaluated.removeFirst();
            entry.ranked = entry.used;
            evaluated.add(entry);
        }
        return evaluated.first();
    }

    private synchronized Entry add(Script script, Client sender, boolean isLoaded) {
        Entry known = bySource.get(script.source());
        if (known != null) {
            if (isLoaded) {
                evaluated.remove(known);
                offer(known);
            }
            return known;
        }
        if (!isLoaded && evaluated.size() == EVALUATED_MAX) {
            evict(oldestEvaluated());
        }
        QuotaOwner holder = QuotaOwner.of(sender);
        while (holdings.total() + script.heapBytes() > HEAP_BYTES_MAX && !bySha1.isEmpty()) {
            evictOldestTenth(holdings.ofLargest(holder, Integer.MAX_VALUE));
        }
        collectGarbage();
        Entry entry = new Entry(script, holder);
        clock = entry.used + 1;
        if (!isLoaded) {
            evaluated.add(entry);
        }
        bySource.put(script.source(), entry);
        bySha1.put(script.sha1(), entry);
        holdings.add(entry, script.heapBytes());
        entry.isCopy = sender.forOneShard();
        // An application that generates its scripts fills the cache. Such scripts are offered when named by digest.
        if (isLoaded || evaluated.size() < EVALUATED_MAX) {
            offer(entry);
        }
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
    private void evictOldestTenth(List<Entry> entries) {
        record Use(Entry entry, long at) {}
        entries.stream()
                .map(entry -> new Use(entry, entry.used))
                .sorted(Comparator.comparingLong(Use::at))
                .limit(1 + entries.size() / 10)
                .toList()
                .forEach(use -> evict(use.entry()));
    }

    private void evict(Entry entry) {
        remove(entry);
        Activity.of(server).count(Activity.Event.SCRIPT_EVICTED);
    }

    private void remove(Entry entry) {
        evaluated.remove(entry);
        entry.cached = false;
        bySource.remove(entry.script.source());
        bySha1.remove(entry.script.sha1());
        holdings.remove(entry);
        removedBytes += entry.script.heapBytes();
    }

    synchronized void clear() {
        bySha1.values().forEach(this::remove);
    }

    int count() {
        return bySha1.size();
    }

    long heapBytes() {
        return holdings.total();
    }
}
