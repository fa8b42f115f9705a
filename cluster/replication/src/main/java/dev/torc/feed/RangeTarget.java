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

    private final Maker maker;
    private final Hasher source;
    private final FrameCheck check;
    private final Effects effects = new Effects();
    private boolean started;
    private long last;
    private boolean resumable;
    private long keys;

    /** @param seed seed of the source's hash */
    public RangeTarget(Keyspace keyspace, long seed) {
        this(keyspace, seed, replay(keyspace));
    }

    /**
     * Creates a target in a keyspace that also has other keys.
     *
     * @param maker applies changes, and knows what FLUSH means for this keyspace
     */
    public RangeTarget(Keyspace keyspace, long seed, Maker maker) {
        this.maker = maker;
        this.source = new Hasher(seed);
        this.check = new FrameCheck(keyspace.databases());
    }

    private static Maker replay(Keyspace keyspace) {
        Key key = new Key();
        return (change, nowMs) -> ChangeReplay.apply(keyspace, change, key, nowMs);
    }

    /** Returns whether another link can continue the copy after {@link #lastHash}. */
    public boolean isResumable() {
        return started && resumable;
    }

    /** Returns the highest hash that is copied, unsigned and with the source's seed. */
    public long lastHash() {
        return last;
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
        check.effects(address + HEADER, length - HEADER);
        MemoryRange header = new MemoryRange().set(address, HEADER);
        long upTo = header.getLong(address);
        if (started && Long.compareUnsigned(upTo, last) < 0) {
            throw new BadFrameException(
                    "slice up to " + Long.toHexString(upTo) + " (expected: at least " + Long.toHexString(last) + ")");
        }
        effects.of(address + HEADER, length - HEADER);
        while (effects.hasNext()) {
            maker.make(effects.next(), nowMs);
            keys++;
        }
        started = true;
        last = upTo;
        resumable = header.getLong(address + 8) == 0;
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
            Change change = effects.next();
            if (ChangeReplay.concernsAllKeys(change) || has(change)) {
                maker.make(change, nowMs);
            }
        }
    }

    private boolean has(Change change) {
        return started && Long.compareUnsigned(source.hash(change.key(), change.keyLength()), last) <= 0;
    }
}
