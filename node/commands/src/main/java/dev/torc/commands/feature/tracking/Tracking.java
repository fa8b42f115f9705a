package dev.torc.commands.feature.tracking;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Clients;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.protocol.reply.Push;
import dev.torc.protocol.reply.PushText;
import dev.torc.protocol.text.Glob;
import dev.torc.settings.NumberSetting;
import dev.torc.store.Extension;
import dev.torc.store.Hasher;
import dev.torc.store.SlotSet;
import dev.torc.store.TagReach;
import java.nio.charset.StandardCharsets;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** All clients that track keys, and the messages to them. Any thread. */
public final class Tracking {
    /** The longest key that is remembered. A client that reads a longer one is told at once to forget it. */
    private static final int KEY_BYTES_MAX = 16 << 10;

    /** When a key has this many readers, those that have disconnected are removed. */
    private static final int READERS_MIN = 64;

    /** Most bytes of the heap for the prefixes of all clients. */
    private static final long PREFIX_BYTES_MAX = 32 << 20;

    private static final byte[] INVALIDATE = Push.head(2, ascii("invalidate"));
    private static final byte[] INVALIDATE_BY_MESSAGE = Push.head(3, ascii("message"), ascii("__redis__:invalidate"));
    private static final byte[] REDIRECTION_BROKEN = Push.head(2, ascii("tracking-redir-broken"));

    private final Clients clients;
    private final NumberSetting keysMax;
    private final Broadcasts broadcasts = new Broadcasts();
    private final AtomicInteger tracking = new AtomicInteger();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong items = new AtomicLong();
    private final AtomicLong prefixBytes = new AtomicLong();

    /** @param keysMax how many keys are remembered; 0 for any number */
    public Tracking(Clients clients, NumberSetting keysMax) {
        this.clients = clients;
        this.keysMax = keysMax;
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    public int clients() {
        return tracking.get();
    }

    /** Returns how many keys are remembered. */
    public long keys() {
        return keys.get();
    }

    /** Returns the sum of all remembered keys' readers. */
    public long items() {
        return items.get();
    }

    public int prefixes() {
        return broadcasts.count();
    }

    public boolean isBroadcasting() {
        return !broadcasts.isEmpty();
    }

    // ---- who tracks

    /** Begins to track keys for a client, who keeps its prefixes. Returns false if all take too much memory. */
    public boolean begin(Client client, ClientTracking how) {
        ClientTracking before = ClientTracking.of(client);
        long more = how.prefixBytes();
        if (prefixBytes.addAndGet(more) > PREFIX_BYTES_MAX && more > 0) {
            prefixBytes.addAndGet(-more);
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

    /** Ends a client's tracking. The keys that it has read are forgotten when they change. */
    public void end(Client client) {
        ClientTracking how = ClientTracking.of(client);
        if (how != null) {
            prefixBytes.addAndGet(-how.prefixBytes());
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
    public void remember(TrackedKeys in, Client client, long hash, long key, int length, Extension extension) {
        int keysBefore = in.keys();
        int itemsBefore = in.entries();
        try {
            if (length > KEY_BYTES_MAX) {
                invalidate(client.id(), encode(key, length), null);
                return;
            }
            int readers = in.add(hash, key, length, extension, client.id());
            if (readers >= READERS_MIN && Integer.bitCount(readers) == 1) {
                // Each time that they have doubled: a key that never changes would collect readers for ever.
                in.removeClients(hash, key, length, id -> clients.get(id) == null);
            }
            if (readers > 0) {
                items.addAndGet(in.entries() - itemsBefore);
                keys.addAndGet(in.keys() - keysBefore);
                keepLimit(in);
            }
        } catch (MemoryExhaustedException e) {
            invalidate(client.id(), encode(key, length), null);
        }
    }

    /** Forgets keys of a partition until there are no more than allowed, or none is left in it. */
    public void keepLimit(TrackedKeys in) {
        long most = keysMax.longValue();
        while (most > 0 && keys.get() > most && in.entries() > 0) {
            long other = in.someEntry();
            forget(in, TrackedKeys.hash(other), TrackedKeys.key(other), TrackedKeys.keyLength(other), null);
        }
    }

    /** Forgets a key and tells all its readers, because it has changed or there are too many keys. */
    public void forget(TrackedKeys in, long hash, long key, int length, @Nullable Client by) {
        if (in.entries() == 0) {
            return;
        }
        int before = in.keys();
        in.remove(hash, key, length, client -> {
            items.decrementAndGet();
            invalidate(client, encode(key, length), by);
        });
        keys.addAndGet(in.keys() - before);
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
        items.addAndGet(-in.entries());
        keys.addAndGet(-in.keys());
        in.clear();
    }

    private static byte[] encode(long key, int length) {
        return new PushText().array(1).bulk(key, length).toBytes();
    }

    // ---- messages

    private void invalidate(long id, byte[] encoded, @Nullable Client by) {
        Client client = clients.get(id);
        ClientTracking how = client == null ? null : ClientTracking.of(client);
        if (client != null && how != null && !how.broadcast && !(how.noLoop && by != null && id == by.id())) {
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

    private void invalidateAll(Client client) {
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
