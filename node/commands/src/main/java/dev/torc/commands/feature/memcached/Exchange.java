package dev.torc.commands.feature.memcached;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.call.Origins;
import dev.torc.commands.call.TurnWrites;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.WriteKind;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.cluster.LeasedReads;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.memcached.MemcachedState.Counter;
import dev.torc.commands.feature.shield.ProvisionalExpiry;
import dev.torc.commands.feature.shield.ShieldedReads;
import dev.torc.commands.feature.shield.ShieldedStores;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.memcached.MemcachedRequest;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Extension;
import dev.torc.store.Origin;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.ProvisionalMark;
import dev.torc.store.Record;
import dev.torc.store.UniqueNumbers;
import dev.torc.store.hashing.Key;

/**
 * One running request with its entry and its reply. There is one object per event loop, reused for each request, so
 * that a request allocates nothing.
 *
 * <p>Flags and numbers for "cas" are in the entry's {@link Extension}. A value gets a number when a client asks for it,
 * and loses it when any client changes the value. So "cas" never succeeds after a change, and entries whose number
 * nobody needs spend no byte on it.
 */
final class Exchange {
    /** How long a client may take to load a value. */
    private static final long LEASE_MS = 30_000;

    /** A reply that is not sent. */
    static final byte[] NOTHING = {};

    private static final StateKey<Call, Exchange> KEY = new StateKey<>(Exchange::new);

    final MemcachedRequest request = new MemcachedRequest();
    final Answer answer;
    private final Extension extension = new Extension();
    private final NativeBuffer extensionBytes = NativeBuffer.permanent(Extension.BYTES_MAX);
    private final Call call;
    private final MemcachedState state;
    private final Leases leases;

    /** The entry's record, or 0. */
    long record;

    private Exchange(Call call) {
        this.call = call;
        this.state = MemcachedState.of(call.server());
        this.leases = Leases.of(call.server());
        this.answer = new Answer(call.reply());
    }

    /** Returns the event loop's object for a command whose arguments are a key, a request's line, and perhaps data. */
    static Exchange of(Call call) {
        Exchange exchange = call.states().get(KEY);
        exchange.record = 0;
        exchange.answer.begin();
        exchange.request.read(call.address(2), call.length(2));
        return exchange;
    }

    Call call() {
        return call;
    }

    Key key() {
        return call().key();
    }

    Partition partition() {
        return call().partition(key());
    }

    long nowMs() {
        return call().nowMs();
    }

    void count(Counter counter) {
        state.count(counter);
    }

    // ---- the entry

    /** Finds the entry. Returns false after an error reply if memcached has no such type. */
    boolean find(Access access) {
        record = call().findView(key(), access);
        if (record == 0 || Record.type(record) == Record.STRING) {
            return true;
        }
        call().reply().error(Errors.WRONG_TYPE);
        return false;
    }

    /** Lets the shield decide what a reader sees of the entry. Returns false if the request waits, and comes again. */
    boolean shieldRead(boolean mayMislead) {
        if (mayMislead) {
            record = ShieldedReads.filter(call, key(), record, true);
        } else if (record == 0) {
            ShieldedReads.missed(call, key());
        }
        return !call.client().postponed();
    }

    /** Lets the shield decide whether the entry exists for a request that stores only missing ones. */
    void shieldAdding() {
        record = ShieldedStores.filter(call, key(), record);
    }

    /** Returns whether the shield keeps the request's data. If not, the entry is gone. */
    boolean keepsData(long expireAtMs) {
        boolean keeps = ShieldedStores.keeps(call, key(), call.address(3), call.length(3), expireAtMs, null);
        record = keeps ? record : 0;
        return keeps;
    }

    long value() {
        return call().values().address(record);
    }

    int valueLength() {
        return Record.stringLength(record);
    }

    int clientFlags() {
        return Extension.flagsOf(extension());
    }

    private long extension() {
        return Record.extension(record);
    }

    /** Returns the value's number, and gives it one if it has none. The entry may have moved afterwards. */
    long unique() {
        if (record == 0) {
            return uniqueNumbers().next(nowMs()); // the value expired as soon as it was stored
        }
        long unique = knownUnique();
        if (unique == 0) {
            unique = uniqueNumbers().next(nowMs());
            number(unique);
        }
        return unique;
    }

    /** Gives the value a number. The entry exists, and may have moved afterwards. */
    void number(long unique) {
        extension.read(extension()).unique(unique);
        record = partition().extensions().number(call().db(), key(), record, extension.write(extensionBytes.address()));
    }

    /** Returns the value's number, or 0 if it has none. */
    long knownUnique() {
        return Extension.uniqueOf(extension());
    }

    private UniqueNumbers uniqueNumbers() {
        return call.keyspace().uniqueNumbers();
    }

    /** Whether the entry's value still is the one that was read with this number. */
    boolean has(long unique) {
        return unique != 0 && unique == knownUnique();
    }

    /** Whether the value has changed since it was read with this number. A value without a number has. */
    boolean isNewerThan(long unique) {
        long own = knownUnique();
        return own == 0 ? uniqueNumbers().wasGivenOut(unique, nowMs()) : Long.compareUnsigned(unique, own) < 0;
    }

    boolean isVacant() {
        return Extension.freshUntil(extension()) == Extension.VACANT;
    }

    /** Whether a client has marked the value as old, or its time to be fresh is over. */
    boolean isStale() {
        return nowMs() > ProvisionalMark.freshUntilMs(record) && !isVacant();
    }

    /** Returns when the entry expires: Unix milliseconds or {@link Record#NEVER}. */
    long expireAtMs() {
        return ProvisionalMark.clientExpireAtMs(record);
    }

    /** Returns the seconds until the entry expires, rounded up; -1 if it never does. */
    long secondsLeft() {
        long at = expireAtMs();
        // This loop's turn may have begun before another loop set the time. Its clock would then add a second.
        return at == Record.NEVER ? -1 : Math.max(0, (at - call.server().wallMs() + 999) / 1000);
    }

    /** Whether {@link #askedFor} was called since the value was stored. */
    boolean wasAskedFor() {
        return Extension.isMarked(extension());
    }

    /** Marks the entry as read, in this server's memory only. */
    void askedFor() {
        extension.read(extension()).mark();
        record = partition().extensions().mark(call().db(), key(), record, extension.write(extensionBytes.address()));
    }

    // ---- who loads the value anew

    /**
     * Replies with a redirect and returns true at a replica with {@link LocalReads}. Load leases are not replicated, so
     * each node would choose its own winner.
     */
    boolean leavesLeaseToPrimary() {
        if (!(call.server().cluster() instanceof Cluster cluster)
                || !LocalReads.of(call.server()).isOn()) {
            return false;
        }
        ClusterView view = cluster.view();
        if (view.isPrimary()) {
            return false;
        }
        int slot = call.keyspace().homes().of(call.db(), key());
        call.reply().error(LeasedReads.of(call).redirect(view, slot));
        return true;
    }

    /** Gives the client the lease to load the value. Returns false if another client has it. */
    boolean lease() {
        return leases.grant(call(), key(), LEASE_MS) != 0;
    }

    /** Whether a client is loading the value. */
    boolean isLeased() {
        return leases.endMs(call(), key()) >= nowMs();
    }

    // ---- changes

    /**
     * Returns when an entry with this time to live expires, Unix milliseconds. A time that is not in the future expires
     * at once.
     */
    long expireAtMs(long exptime) {
        if (exptime == 0) {
            return Record.NEVER;
        }
        return exptime < 0 ? 0 : MemcachedState.timeMs(exptime, nowMs());
    }

    /** Stores a value in place of any old one. */
    void store(long value, int length, int clientFlags, long exptime, boolean isConditional) {
        storeUntil(value, length, clientFlags, expireAtMs(exptime), Extension.ALWAYS, isConditional);
    }

    void store(long value, int length, int clientFlags, long exptime, long freshUntilMs) {
        storeUntil(value, length, clientFlags, expireAtMs(exptime), freshUntilMs, false);
    }

    /** @param expireAtMs Unix milliseconds, or {@link Record#NEVER} */
    void storeUntil(
            long value, int length, int clientFlags, long expireAtMs, long freshUntilMs, boolean isConditional) {
        if (expireAtMs != Record.NEVER && expireAtMs <= nowMs()) {
            delete();
            return;
        }
        extension
                .clear()
                .flags(clientFlags)
                .freshUntilMs(freshUntilMs)
                .origin(Origins.ofString(call, isConditional, length));
        ProvisionalExpiry.store(
                call(), key(), Record.STRING, value, length, expireAtMs, extension.write(extensionBytes.address()));
    }

    /** Returns whether a time to live is over already: it is negative, or a Unix time that has passed. */
    boolean isOver(long exptime) {
        return exptime != 0 && expireAtMs(exptime) <= nowMs();
    }

    /** Sets another time to live. The entry exists. */
    void touch(long exptime) {
        if (isOver(exptime)) {
            delete();
        } else if (expireAtMs(exptime) != expireAtMs()) {
            record = ProvisionalExpiry.set(call, key(), record, expireAtMs(exptime));
        }
    }

    /** Says that the client declares the key changed, whatever its request does here. */
    void declareChange() {
        Declaration.of(call).keyChanged();
    }

    /** Like {@link #declareChange}, for a request whose reply waits for replicas if that of DEL does. */
    void declareDelete() {
        declareChange();
        TurnWrites.of(call).add(WriteKind.DELETE);
    }

    /** Deletes the key. Returns false if it did not exist. */
    boolean delete() {
        boolean deleted = partition().delete(call().db(), key());
        if (!deleted) {
            partition().outdate(call().db(), key());
        }
        record = 0;
        return deleted;
    }

    /**
     * Marks the value as old, so that the next client that reads it loads it anew. It gets another number. The entry is
     * gone afterwards if another thread is invalidating one of its tags.
     */
    void markStale() {
        if (ProvisionalMark.isOn(record)) { // the next reader reloads the value, so it needs no deadline
            record = partition().setExpiry(call.db(), key(), record, expireAtMs());
        }
        extension.read(extension()).freshUntilMs(Extension.STALE).unique(0);
        partition().extensions().set(call().db(), key(), record, extension.write(extensionBytes.address()));
        record = call().findView(key(), Access.PEEK);
    }

    /**
     * Puts the request's data before or behind the value, and keeps flags and time to live. Returns false if the value
     * would be too long.
     */
    boolean extend(boolean before) {
        Call c = call();
        int length = valueLength();
        int more = c.length(3);
        if ((long) length + more
                > c.server().settings().network.memcachedItemSize.longValue()) {
            return false;
        }
        if (isStale() || isVacant()) {
            extension.read(extension()).freshUntilMs(Extension.ALWAYS);
            if (ProvisionalMark.isOn(record)) {
                extension.provisionalMark(expireAtMs(), Record.expireAtMs(record));
            }
            record = partition().extensions().number(c.db(), key(), record, extension.write(extensionBytes.address()));
            record = ProvisionalExpiry.enforce(c, key(), record);
        }
        if (!before) {
            record = partition().strings().setRange(c.db(), key(), record, length, c.address(3), more, c.nowMs());
            return true;
        }
        try (NativeBuffer buffer = NativeBuffer.confined((long) length + more)) {
            long joined = buffer.address();
            Memory.copy(c.address(3), joined, more);
            Memory.copy(value(), joined + more, length);
            replaceValue(joined, length + more);
        }
        return true;
    }

    /** Stores a counter's new digits. It is short-lived at most, because memcached's clients expect eviction. */
    void replaceCount(long digits, int length) {
        if (Origin.of(record) == Origin.PLAIN) {
            record = Origins.setWithValue(call, key(), record, Origin.CONDITIONAL);
        }
        replaceValue(digits, length);
    }

    /** Replaces the value of an existing entry, and keeps all else. */
    private void replaceValue(long value, int length) {
        record = partition().strings().setValue(call().db(), key(), record, 0, value, length);
    }
}
