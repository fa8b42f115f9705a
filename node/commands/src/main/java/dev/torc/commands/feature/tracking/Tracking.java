package dev.torc.commands.feature.tracking;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Clients;
import dev.torc.commands.call.client.QuotaOwner;
import dev.torc.commands.call.client.Shortage;
import dev.torc.commands.call.client.Shortages;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.quota.FairShare;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.PushText;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.NumberSetting;
import dev.torc.store.Extension;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.tags.TagReach;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * All clients that track keys, and the messages to them. Any thread.
 *
 * <p>A full table forgets the key of a few samples whose readers {@linkplain ReaderRanks hold the most}. The samples
 * come from the reader's partition and from the fullest one, because one client's keys may all lie in one partition.
 *
 * <p>The limit goes by sums that all loops share. A partition adds its changes to them in steps, so that most reads
 * write nothing shared. So a large table may exceed its limit by a 64th.
 */
public final class Tracking {
    /** The longest key that is remembered. A client that reads a longer one is told at once to forget it. */
    private static final int KEY_BYTES_MAX = 16 << 10;

    /** When a key has this many readers, those that have disconnected are removed. */
    private static final int READERS_MIN = 64;

    /** Most bytes of the heap for the prefixes of all clients. */
    private static final long PREFIX_BYTES_MAX = 32 << 20;

    /** So many readers take as much memory as the longest name that counts as one key. */
    private static final int READERS_A_PLACE = 32;

    /** How many keys of a partition are compared for one eviction. */
    private static final int SAMPLES = 6;

    /** Below this limit, the sums are exact. */
    private static final int LARGE_TABLE = 100_000;

    /** The sums may lack one part in so many of the limit. */
    private static final int LAG_SHARE = 64;

    /** Most places and readers of one partition that the sums may lack. */
    private static final int LAG_MAX = 256;

    private static final StateKey<Client, FairShare.Claim> PREFIXES = new StateKey<>();

    /** A partition with its tracked keys. */
    private record Table(Partition partition, TrackedKeys keys) {}

    /** A tracked key with the rank of its readers. */
    private record Sample(TrackedKeys in, long entry, int rank) {}

    private static final byte[] INVALIDATE = Push.head(2, ascii("invalidate"));
    private static final byte[] INVALIDATE_BY_MESSAGE = Push.head(3, ascii("message"), ascii("__redis__:invalidate"));
    private static final byte[] REDIRECTION_BROKEN = Push.head(2, ascii("tracking-redir-broken"));

    private final Clients clients;
    private final NumberSetting keysMax;
    private final Broadcasts broadcasts = new Broadcasts();
    private final AtomicInteger tracking = new AtomicInteger();
    private final int partitions;
    private final LongAdder keys = new LongAdder();
    private final LongAdder items = new LongAdder();
    private final AtomicLong summedPlaces = new AtomicLong();
    private final AtomicLong summedEntries = new AtomicLong();
    private final FairShare prefixes;
    private final ReaderRanks ranks;
    private final Shortages shortages;
    private volatile @Nullable Table fullest;

    /** @param keysMax how many keys are remembered; 0 for any number */
    public Tracking(Clients clients, NumberSetting keysMax, int partitions) {
        this.partitions = partitions;
        this.clients = clients;
        this.keysMax = keysMax;
        this.shortages = clients.shortages();
        this.prefixes = new FairShare(
                PREFIX_BYTES_MAX, shortages, Shortage.EVICTED_PREFIX_TRACKERS, Shortage.REJECTED_PREFIX_TRACKERS);
        this.ranks = new ReaderRanks(clients);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    public int clients() {
        return tracking.get();
    }

    /** Returns how many keys are remembered. */
    public long keys() {
        return Math.max(0, keys.sum());
    }

    /** Returns the sum of all remembered keys' readers. */
    public long items() {
        return Math.max(0, items.sum());
    }

    public int prefixes() {
        return broadcasts.count();
    }

    public boolean isBroadcasting() {
        return !broadcasts.isEmpty();
    }

    // ---- who tracks

    /**
     * Begins to track keys for a client, who keeps its prefixes. Returns false if all prefixes take too much memory,
     * and this client's the most.
     */
    public boolean begin(Client client, ClientTracking how) {
        ClientTracking before = ClientTracking.of(client);
        if (how.prefixBytes() > 0 && !claim(client).take(how.prefixBytes())) {
            return false;
        }
        how.prefixes().forEach(prefix -> broadcasts.add(client, prefix));
        if (before == null) {
            tracking.incrementAndGet();
        } else {
            how.keepPrefixes(before);
        }
        ClientTracking.set(client, how);
        return true;
    }

    /**
     * Returns a client's claim for prefixes. If that is lost, the client hears that all keys changed, and is closed.
     */
    private FairShare.Claim claim(Client client) {
        FairShare.Claim claim = client.states().find(PREFIXES);
        if (claim == null) {
            claim = prefixes.claim(
                    QuotaOwner.of(client),
                    () -> client.connection().onLoop(() -> {
                        invalidateAll(client); // its messages may go to another connection
                        client.connection().kill();
                    }));
            client.states().set(PREFIXES, claim);
        }
        return claim;
    }

    /** Ends a client's tracking. The keys that it has read are forgotten when they change. */
    public void end(Client client) {
        ClientTracking how = ClientTracking.of(client);
        if (how != null) {
            claim(client).keep(0);
            tracking.decrementAndGet();
            ClientTracking.set(client, null);
            how.prefixes().forEach(prefix -> broadcasts.remove(client, prefix));
        }
    }

    // ---- what was read; the key's partition is locked

    /**
     * Remembers that a client has read a key, and forgets another key if there are too many.
     *
     * @param extension the key's, with its tags
     */
    public void remember(
            Partition partition, TrackedKeys in, Client client, long hash, long key, int length, Extension extension) {
        int keysBefore = in.keys();
        int itemsBefore = in.entries();
        try {
            if (length > KEY_BYTES_MAX) {
                invalidate(client, encode(key, length), null);
                return;
            }
            int readers = in.add(hash, key, length, extension, client.id());
            if (readers >= READERS_MIN && Integer.bitCount(readers) == 1) {
                // Each time that they have doubled: a key that never changes would collect readers for ever.
                in.removeClients(hash, key, length, id -> clients.get(id) == null);
            }
            if (readers > 0) {
                items.add(in.entries() - itemsBefore);
                keys.add(in.keys() - keysBefore);
                ReaderRanks.count(client, TrackedKeys.placesOf(length));
                Table known = fullest;
                if (sumUp(in) && (known == null || in.places() > known.keys.places())) {
                    fullest = new Table(partition, in);
                }
                keepLimit(in);
            }
        } catch (MemoryExhaustedException e) {
            invalidate(client, encode(key, length), null);
        }
    }

    /** Forgets keys of a partition until there are no more than allowed, or none is left in it. */
    public void keepLimit(TrackedKeys in) {
        sumUp(in); // a lower limit allows less lag
        long most = keysMax.longValue();
        while (most > 0 && places() > most && in.entries() > 0) {
            evict(in);
        }
    }

    /** Returns how much of the limit is used: by the keys and their names, or by their readers if those take more. */
    private long places() {
        return Math.max(summedPlaces.get(), Math.ceilDiv(summedEntries.get(), READERS_A_PLACE));
    }

    private void evict(TrackedKeys in) {
        ReaderRanks.Ranks now = ranks.next();
        Sample own = sample(in, now);
        Table other = fullest;
        // To wait for another partition out of order could deadlock. The attempt also fails for the caller's own.
        if (own.rank == ReaderRanks.GONE || other == null || !other.partition.tryLock()) {
            evict(own);
            return;
        }
        try {
            Sample theirs = other.keys.keys() == 0 ? own : sample(other.keys, now);
            evict(theirs.rank > own.rank ? theirs : own);
        } finally {
            other.partition.unlock();
        }
    }

    /** Returns the key with the highest rank among a few. There must be one. */
    private static Sample sample(TrackedKeys in, ReaderRanks.Ranks ranks) {
        long best = 0;
        int highest = -1;
        for (int i = Math.min(SAMPLES, in.keys()); i > 0 && highest != ReaderRanks.GONE; i--) {
            long entry = in.someEntry();
            int rank = TrackedKeys.lowest(entry, ranks::of);
            if (rank > highest) {
                best = entry;
                highest = rank;
            }
        }
        return new Sample(in, best, highest);
    }

    private void evict(Sample key) {
        forget(key.in, TrackedKeys.hash(key.entry), TrackedKeys.key(key.entry), TrackedKeys.keyLength(key.entry), null);
        shortages.count(Shortage.EVICTED_TRACKED_KEYS);
    }

    /**
     * Corrects a partition's part of the sums if that is too high or lags too far. Returns whether it did. The new part
     * leaves room for changes in both directions.
     */
    private boolean sumUp(TrackedKeys in) {
        long most = keysMax.longValue() == 0 ? Long.MAX_VALUE : keysMax.longValue();
        long lagMax = most < LARGE_TABLE ? 0 : Math.min(LAG_MAX, most / LAG_SHARE / partitions);
        long placesLag = in.places() - in.summedPlaces;
        long entriesLag = in.entries() - in.summedEntries;
        if (Math.min(placesLag, entriesLag) >= 0 && Math.max(placesLag, entriesLag) <= lagMax) {
            return false;
        }
        long places = Math.max(0, in.places() - lagMax / 2);
        long entries = Math.max(0, in.entries() - lagMax / 2);
        summedPlaces.addAndGet(places - in.summedPlaces);
        summedEntries.addAndGet(entries - in.summedEntries);
        in.summedPlaces = places;
        in.summedEntries = entries;
        return true;
    }

    /** Forgets a key and tells all its readers, because it has changed or there are too many keys. */
    public void forget(TrackedKeys in, long hash, long key, int length, @Nullable Client by) {
        if (in.entries() == 0) {
            return;
        }
        int keysBefore = in.keys();
        in.remove(hash, key, length, id -> {
            items.decrement();
            Client client = clients.get(id);
            if (client != null) {
                ReaderRanks.count(client, -TrackedKeys.placesOf(length));
                invalidate(client, encode(key, length), by);
            }
        });
        if (in.keys() != keysBefore) {
            keys.decrement();
            sumUp(in);
        }
    }

    /** Forgets all keys with an invalidated tag and tells their readers. */
    public void forget(TrackedKeys in, long tag, @Nullable Client by) {
        for (long entry : in.entriesOf(tag)) {
            forget(in, TrackedKeys.hash(entry), TrackedKeys.key(entry), TrackedKeys.keyLength(entry), by);
        }
    }

    /**
     * Forgets the keys of slots that have moved to another node and tells their readers, because changes there are
     * unknown here.
     */
    public void forget(TrackedKeys in, SlotSet slots) {
        forgetAll(in, entry -> slots.contains(Hasher.slot(TrackedKeys.hash(entry))), null);
    }

    /** Forgets all keys that match a pattern and tells their readers. */
    public void forget(TrackedKeys in, byte[] pattern, @Nullable Client by) {
        forgetAll(in, entry -> Glob.matches(pattern, TrackedKeys.key(entry), TrackedKeys.keyLength(entry), false), by);
    }

    private void forgetAll(TrackedKeys in, LongPredicate which, @Nullable Client by) {
        for (int bucket = 0; bucket < in.buckets(); bucket++) {
            for (long entry = in.entryIn(bucket, which); entry != 0; entry = in.entryIn(bucket, which)) {
                forget(in, TrackedKeys.hash(entry), TrackedKeys.key(entry), TrackedKeys.keyLength(entry), by);
            }
        }
    }

    /** Forgets all keys of a partition without telling anybody. */
    public void clear(TrackedKeys in) {
        items.add(-in.entries());
        if (in.entries() > 0 && items.sum() == 0) {
            ranks.clear();
        }
        keys.add(-in.keys());
        in.clear();
        sumUp(in);
    }

    private static byte[] encode(long key, int length) {
        return new PushText().array(1).bulk(key, length).toBytes();
    }

    // ---- messages

    private void invalidate(Client client, byte[] encoded, @Nullable Client by) {
        ClientTracking how = ClientTracking.of(client);
        if (how != null && !how.broadcast && !(how.noLoop && by != null && client.id() == by.id())) {
            send(client, encoded);
        }
    }

    /**
     * Announces changed keys to clients in broadcast mode.
     *
     * @param changed keys with the client that has changed each last, or null
     */
    public void broadcast(SortedMap<byte[], @Nullable Client> changed) {
        broadcasts.tell(changed, this::send);
    }

    /** Tells one client not to keep a key that it has just read, because its changes will not be announced. */
    public void disown(Client client, byte[] key) {
        send(client, new PushText().array(1).bulk(key).toBytes());
    }

    /** Tells all clients to forget all keys. */
    public void invalidateAll() {
        clients.all().forEach(this::invalidateAll);
    }

    /**
     * Tells clients in broadcast mode to forget all keys if one of their prefixes lies within a {@link TagReach}. The
     * names of the invalidated keys are unknown.
     */
    public void invalidateWithin(int reach) {
        if (isBroadcasting()) {
            broadcasts.clientsOf(prefix -> TagReach.mayBeginWith(reach, prefix)).forEach(this::invalidateAll);
        }
    }

    /** Tells clients in broadcast mode to forget all keys if a key with one of their prefixes may match a pattern. */
    public void invalidateMatching(byte[] pattern) {
        broadcasts.clientsOf(prefix -> Glob.mayBeginWith(pattern, prefix)).forEach(this::invalidateAll);
    }

    public void invalidateAll(Client client) {
        if (ClientTracking.of(client) != null) {
            send(client, new PushText().nullValue(client.protocol()).toBytes());
        }
    }

    /**
     * Sends encoded keys to a client, or to the client that it redirects its messages to. In RESP2 only subscribers can
     * receive messages.
     */
    private void send(Client client, byte[] encoded) {
        ClientTracking how = ClientTracking.of(client);
        if (how == null) {
            return;
        }
        Client to = how.redirect == 0 ? client : clients.get(how.redirect);
        if (to == null || to.closeAfterReply()) {
            how.redirectBroken = true;
            if (client.protocol() == 3) {
                client.connection()
                        .push(new Push(
                                REDIRECTION_BROKEN,
                                new PushText().integer(how.redirect).toBytes()));
            }
        } else if (to.protocol() == 3) {
            to.connection().push(new Push(INVALIDATE, encoded));
        } else if (how.redirect != 0 && to.subscribed()) {
            to.connection().push(new Push(INVALIDATE_BY_MESSAGE, encoded));
        }
    }
}
