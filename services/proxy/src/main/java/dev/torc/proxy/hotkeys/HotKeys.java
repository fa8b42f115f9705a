package dev.torc.proxy.hotkeys;

import dev.torc.memory.Memory;
import dev.torc.proxy.link.LinkTable;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the values of the keys that the clients of one event loop GET most.
 *
 * <p><b>How old a value may be.</b> It was requested less than {@link #AGE_MAX_NS} ago, whatever has happened to its
 * node since. Mostly it is newer: it is read through a connection that reports changes, and the report never overtakes
 * a reply with the older value.
 *
 * <p><b>Own writes.</b> A value is not used if it was requested before any client of this proxy got the reply to a
 * write of its key. REGION WAIT counts as a write of all keys. After REGION FRESH, its client gets only values that
 * were requested later.
 *
 * <p><b>The shield.</b> A node refreshes a shielded key early by giving one GET a miss. So some GETs of a value that
 * will soon expire go to the node. Values are read by GETRANGE, which never gets such a miss and opens no load.
 */
public final class HotKeys {
    /** Longest value that is kept, in bytes. */
    public static final int VALUE_MAX = 16 << 10;

    private static final long AGE_MAX_NS = 1_000_000_000;

    /** Age from which a value is requested again, if it is still in demand. */
    private static final long REFRESH_NS = AGE_MAX_NS / 2;

    /** Time before a value's expiry from which its node gets some GETs, and the pause between two of them. */
    private static final long EXPIRING_MS = 10_000;

    private static final long PASSED_PAUSE_NS = 10_000_000;

    private static final int KEY_MAX = 1024;

    /** Least number of recent reads that makes a key hot. */
    private static final int READS_LEAST = 8;

    private final LinkTable nodes;
    private final WrittenKeys written;
    private final int limit;
    private final Map<String, Value> values = new HashMap<>();
    private final Map<NodeAddress, InvalidationLink> links = new HashMap<>();

    /** Number of recent reads by hash, for keys without a value here. */
    private final int[] reads = new int[WrittenKeys.HASHES];

    /** Number of recent reads that makes a key hot. It rises while there are too many hot keys. */
    private int enough = READS_LEAST;

    private long checkedNs = System.nanoTime();

    private Placement placement;

    /** @param limit most keys whose values are kept */
    public HotKeys(LinkTable nodes, Placement placement, WrittenKeys written, int limit) {
        this.nodes = nodes;
        this.placement = placement;
        this.written = written;
        this.limit = limit;
    }

    private static final class Value {
        final int hash;
        final NodeLink from;

        /** Reply to a GET of the key. Null if it is unknown or too large to be kept. */
        byte @Nullable [] reply;

        /** Time at which the value was requested, and the number of writes of its key by then. */
        long readNs;

        int writes;

        /** Time at which the value was requested again, or 0 if no request is unanswered. */
        long askedNs;

        int uses;

        /** Whether the value will soon expire, and the time at which a GET of it last went to the node for that. */
        boolean isExpiring;

        long passedNs = System.nanoTime();

        Value(int hash, NodeLink from) {
            this.hash = hash;
            this.from = from;
        }
    }

    /**
     * Returns the reply to a GET in database 0, or null if a node has to be asked. Do not call it for a client with
     * unanswered writes or with watched keys.
     */
    public byte @Nullable [] get(long key, int length, int group, Freshness freshness) {
        if (length > KEY_MAX) {
            return null;
        }
        // reads the clock anew, since the turn may have begun long ago if the process was stopped
        long now = System.nanoTime();
        String name = Memory.toLatin1(key, length);
        Value value = values.get(name);
        if (value == null) {
            int hash = WrittenKeys.hash(key, length);
            if (++reads[hash] >= enough && values.size() < limit) {
                reads[hash] = 0;
                begin(name, hash, group, now);
            }
            return null;
        }
        value.uses++;
        if (value.reply == null) {
            return null;
        }
        if (!value.from.isUsable() || now - value.readNs >= AGE_MAX_NS || value.writes != written.count(value.hash)) {
            values.remove(name);
            return null;
        }
        if (now - value.readNs > REFRESH_NS && value.askedNs == 0 && value.uses >= enough) {
            ask(name, value, now);
        }
        if (!freshness.allows(value.readNs)) {
            return null;
        }
        if (value.isExpiring && now - value.passedNs >= PASSED_PAUSE_NS) {
            value.passedNs = now;
            return null;
        }
        return value.reply;
    }

    private void begin(String name, int hash, int group, long now) {
        Shard shard = placement.shard(group);
        if (shard == null) {
            return;
        }
        NodeLink link = links.computeIfAbsent(shard.primary(), node -> new InvalidationLink(nodes, node, this::changed))
                .get(now);
        if (link != null) {
            Value value = new Value(hash, link);
            values.put(name, value);
            ask(name, value, now);
        }
    }

    /** Requests a value from its node, but only its beginning if it is larger than the limit. */
    private void ask(String name, Value value, long now) {
        value.uses = 0;
        value.askedNs = now;
        int writes = written.count(value.hash);
        value.from.ask(List.of("PTTL", name), reply -> value.isExpiring = isExpiring(reply), _ -> {});
        List<String> words = List.of("GETRANGE", name, "0", Integer.toString(VALUE_MAX));
        if (!value.from.ask(words, reply -> store(value, reply, now, writes), _ -> values.remove(name, value))) {
            values.remove(name);
        }
    }

    private static boolean isExpiring(String timeToLive) {
        long ms = timeToLive.startsWith(":") ? Long.parseLong(timeToLive, 1, timeToLive.indexOf('\r'), 10) : -1;
        return ms >= 0 && ms <= EXPIRING_MS;
    }

    /** Stores a reply. If the key was forgotten meanwhile, nobody reads the stored object. */
    private static void store(Value value, String reply, long askedNs, int writes) {
        value.askedNs = 0;
        value.readNs = askedNs;
        value.writes = writes;
        long length = reply.startsWith("$") ? Long.parseLong(reply, 1, reply.indexOf('\r'), 10) : 0;
        // An empty string may stand for a missing key.
        boolean kept = length > 0 && length <= VALUE_MAX;
        value.reply = kept ? reply.getBytes(StandardCharsets.ISO_8859_1) : null;
    }

    private void changed(@Nullable String name) {
        if (name == null) {
            values.clear();
        } else {
            values.remove(name);
        }
    }

    /** Drops all values, because the keys may have moved to other nodes. */
    public void moveTo(Placement now) {
        placement = now;
        values.clear();
        links.values().forEach(InvalidationLink::close);
        links.clear();
    }

    /** Drops values that are hardly read any more, and connections that do not answer. Called once a second. */
    public void check() {
        long now = System.nanoTime();
        if (now - checkedNs < AGE_MAX_NS) {
            return;
        }
        checkedNs = now;
        for (int i = 0; i < reads.length; i++) {
            reads[i] >>= 1;
        }
        if (values.size() >= limit) {
            enough = Math.min(2 * enough, 1 << 20);
        } else if (values.size() <= limit / 2) {
            enough = Math.max(READS_LEAST, enough / 2);
        }
        values.values().removeIf(value -> {
            boolean late = value.askedNs != 0 && now - value.askedNs >= AGE_MAX_NS;
            if (late) {
                value.from.close();
            }
            return late || value.askedNs == 0 && now - value.readNs >= AGE_MAX_NS;
        });
    }
}
