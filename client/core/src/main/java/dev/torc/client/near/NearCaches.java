package dev.torc.client.near;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.client.near.Tracker.Bookmark;
import dev.torc.client.node.Discovery;
import dev.torc.client.node.Node;
import dev.torc.client.node.Servers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** All near caches of a client, and the links to primaries that report changes. */
public final class NearCaches implements AutoCloseable {
    /**
     * Maximum number of keys that survive a broken connection. Checking more keys costs as much as reading them again.
     */
    private static final int KEPT_MAX = 50_000;

    /** Maximum number of former primaries whose positions are kept. */
    private static final int LEFT_MAX = 16;

    private final Servers servers;
    private final Discovery discovery;
    private final long boundNanos;
    private final List<NearCache<?>> caches = new CopyOnWriteArrayList<>();
    private final Map<Node, Tracker> trackers = new ConcurrentHashMap<>();

    /** The last positions of former primaries. Their successors can continue from them. */
    private final List<Bookmark> left = new ArrayList<>();

    /** @param bound maximum age of a value */
    public NearCaches(Servers servers, Discovery discovery, Duration bound) {
        this.servers = servers;
        this.discovery = discovery;
        this.boundNanos = bound.toNanos();
        long beatNanos = boundNanos / 3;
        discovery.timer().scheduleWithFixedDelay(this::beat, beatNanos, beatNanos, TimeUnit.NANOSECONDS);
    }

    /**
     * Adds a near cache.
     *
     * @param prefix prefix of its keys' names in the server
     * @param onlyHot whether to keep only keys that are read several times within seconds
     */
    public <V> NearCache<V> add(String prefix, int max, boolean onlyHot) {
        NearCache<V> cache = new NearCache<>(this, prefix, max, onlyHot);
        caches.add(cache);
        return cache;
    }

    /**
     * Returns the connection on which a key must be read so that its value can be kept, or null if there is none now.
     */
    Tracker.@Nullable Live live(byte[] key) {
        Node primary = servers.primaryOf(key);
        if (primary == null || primary.isSilent()) {
            return null;
        }
        Tracker tracker = trackers.get(primary);
        if (tracker == null) {
            tracker = track(primary);
        }
        return tracker.live();
    }

    private synchronized Tracker track(Node primary) {
        Tracker there = trackers.get(primary);
        if (there != null) {
            return there;
        }
        leaveFormer();
        Bookmark last = null;
        for (Bookmark one : left) {
            if (last == null
                    && keysOf(one).stream().anyMatch(name -> servers.primaryOf(name.getBytes(UTF_8)) == primary)) {
                last = one;
            }
        }
        left.remove(last);
        Tracker made = new Tracker(primary, this, discovery.timer(), boundNanos, last);
        trackers.put(primary, made);
        return made;
    }

    /** Closes the connections to servers that are no longer primaries. */
    private synchronized void leaveFormer() {
        Collection<Node> primaries = servers.primariesNow();
        trackers.forEach((node, tracker) -> {
            if (!primaries.contains(node)) {
                trackers.remove(node, tracker);
                Bookmark last = tracker.close();
                if (last != null) {
                    left.add(last);
                }
            }
        });
        while (left.size() > LEFT_MAX) {
            drop(left.remove(0).confirmation());
        }
    }

    private void beat() {
        leaveFormer();
        trackers.values().stream().filter(tracker -> tracker.live() != null).forEach(Tracker::beat);
    }

    /** Waits for all messages about changes that were acknowledged before this call. */
    public void catchUp(long timeoutNanos) {
        List<Tracker> asked = dropUnwatched();
        if (!asked.stream().allMatch(Tracker::hasPositions)) {
            forgetAll(); // a proxy answers the heartbeat itself, perhaps ahead of the nodes' messages
            return;
        }
        List<CompletableFuture<Void>> beats = asked.stream().map(Tracker::beat).toList();
        try {
            CompletableFuture.allOf(beats.toArray(CompletableFuture[]::new)).get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            forgetAll();
        } catch (Exception e) {
            // Without the confirmation, any value may be old.
            forgetAll();
        }
    }

    /** Drops the values of former primaries, of whose changes nobody tells. Returns the trackers of all others. */
    private synchronized List<Tracker> dropUnwatched() {
        leaveFormer();
        left.forEach(last -> drop(last.confirmation()));
        left.clear();
        return List.copyOf(trackers.values());
    }

    /** Empties all near caches. */
    public void forgetAll() {
        caches.forEach(NearCache::forgetAll);
    }

    void forget(byte[] name) {
        withCache(new String(name, UTF_8), NearCache::forget);
    }

    /** Returns the names of the keys whose values may survive their connection. */
    List<String> keysOf(Bookmark of) {
        List<String> names = new ArrayList<>();
        for (NearCache<?> cache : caches) {
            cache.keysOf(of.confirmation(), of.count(), key -> names.add(cache.prefix + key));
        }
        return names.size() > KEPT_MAX ? names.subList(0, KEPT_MAX) : names;
    }

    void adopt(String name, Confirmation from, Confirmation to) {
        withCache(name, (cache, key) -> cache.adopt(key, from, to));
    }

    void drop(Confirmation of) {
        caches.forEach(cache -> cache.drop(of));
    }

    private void withCache(String name, BiConsumer<NearCache<?>, String> action) {
        for (NearCache<?> cache : caches) {
            if (name.startsWith(cache.prefix)) {
                action.accept(cache, name.substring(cache.prefix.length()));
            }
        }
    }

    @Override
    public void close() {
        trackers.values().forEach(Tracker::close);
    }
}
