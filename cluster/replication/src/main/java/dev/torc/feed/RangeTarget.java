package dev.torc.feed;

import dev.torc.journal.BadFrameException;
import dev.torc.journal.Effects;
import dev.torc.journal.FrameCheck;
import dev.torc.memory.MemoryRange;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The target of a copy, see {@link RangeSource}. By the source's hash it knows which keys it has received. It applies
 * changes of these keys only: the others will arrive with their changes. FLUSH and SWAP concern what is there. One
 * thread.
 */
public final class RangeTarget {
    private static final int HEADER = RangeSource.HEADER;

    /** Applies one change and takes the locks for it. */
    @FunctionalInterface
    public interface Maker {
        void make(Change change, long nowMs);
    }

    /** Applies checked effects behind all earlier ones. Their memory is valid only during the call. */
    @FunctionalInterface
    public interface Store {
        void store(long effects, long length, long nowMs);

        /** Returns a store that applies effects to a keyspace at once. */
        static Store of(Keyspace keyspace) {
            Key key = new Key();
            return by((change, nowMs) -> ChangeReplay.apply(keyspace, change, key, nowMs));
        }

        private static Store by(Maker maker) {
            Effects effects = new Effects();
            return (address, length, nowMs) -> {
                for (effects.of(address, length); effects.hasNext(); ) {
                    maker.make(effects.next(), nowMs);
                }
            };
        }
    }

    /** How far a stripe of the {@link CopyOrder} has come. */
    private static final class Stripe {
        boolean isBegun;
        boolean hasValueInPart;
        long last;
    }

    private final Store store;
    private final CopyOrder order;
    private final Hasher source;
    private final FrameCheck check;
    private final Effects effects = new Effects();
    private final Stripe[] stripes;
    private long keys;

    /** @param seed seed of the source's hash */
    public RangeTarget(Keyspace keyspace, long seed) {
        this(keyspace, seed, CopyOrder.ASCENDING, Store.of(keyspace));
    }

    /**
     * Creates a target in a keyspace that also has other keys.
     *
     * @param maker applies changes, and knows what FLUSH means for this keyspace
     */
    public RangeTarget(Keyspace keyspace, long seed, Maker maker) {
        this(keyspace, seed, CopyOrder.ASCENDING, Store.by(maker));
    }

    /** @param order the order in which the source walks */
    public RangeTarget(Keyspace keyspace, long seed, CopyOrder order, Store store) {
        this.order = order;
        this.stripes = Stream.generate(Stripe::new).limit(order.stripes()).toArray(Stripe[]::new);
        this.store = store;
        this.source = new Hasher(seed);
        this.check = new FrameCheck(keyspace.databases());
    }

    /** Returns whether another link can continue the copy after {@link #lastHashes}. */
    public boolean isResumable() {
        return !lastHashes().isEmpty() && Arrays.stream(stripes).noneMatch(stripe -> stripe.hasValueInPart);
    }

    /** Returns the last copied hash of each stripe that was begun, unsigned and with the source's seed. */
    public List<Long> lastHashes() {
        return Arrays.stream(stripes)
                .filter(stripe -> stripe.isBegun)
                .map(stripe -> stripe.last)
                .toList();
    }

    /** Returns the approximate number of copied keys. */
    public long keys() {
        return keys;
    }

    /** Checks a slice and stores it. */
    public void slice(long address, long length, long nowMs) throws BadFrameException {
        if (length < HEADER) {
            throw new BadFrameException("slice of " + length + " bytes (expected: at least " + HEADER + ")");
        }
        int sets = check.effects(address + HEADER, length - HEADER);
        MemoryRange header = new MemoryRange().set(address, HEADER);
        long upTo = header.getLong(address);
        Stripe stripe = stripes[order.stripeOf(upTo)];
        if (stripe.isBegun && order.isBefore(upTo, stripe.last)) {
            throw new BadFrameException("slice up to " + Long.toHexString(upTo) + " (expected: at least "
                    + Long.toHexString(stripe.last) + ")");
        }
        keys += sets;
        store.store(address + HEADER, length - HEADER, nowMs);
        stripe.isBegun = true;
        stripe.last = upTo;
        stripe.hasValueInPart = header.getLong(address + 8) != 0;
    }

    /** Applies the changes of a checked frame that concern copied keys. */
    public void frame(long frame, long nowMs) {
        effects.of(frame);
        makeWhatIsThere(nowMs);
    }

    /** Checks effects that are not in a frame, and applies those that concern copied keys. */
    public void changes(long address, long length, long nowMs) throws BadFrameException {
        check.effects(address, length);
        effects.of(address, length);
        makeWhatIsThere(nowMs);
    }

    private void makeWhatIsThere(long nowMs) {
        while (effects.hasNext()) {
            long effect = effects.address();
            Change change = effects.next();
            if (ChangeReplay.concernsAllKeys(change) || has(change)) {
                store.store(effect, effects.address() - effect, nowMs);
            }
        }
    }

    private boolean has(Change change) {
        long hash = source.hash(change.key(), change.keyLength());
        Stripe stripe = stripes[order.stripeOf(hash)];
        return stripe.isBegun && !order.isBefore(stripe.last, hash);
    }
}
