package dev.torc.commands.feature.region;

import dev.torc.store.Change;
import dev.torc.store.ChangeSink;
import dev.torc.store.Extension;
import dev.torc.store.types.ValueType;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Notes what commands do to keys in replicate mode. It follows the store's changes, and keeps them apart by thread.
 * {@link WriteStamps} gives them stamps after the command, under the same locks.
 */
final class OwnWrites implements ChangeSink {
    /** The writes of the command that a thread runs. */
    static final class OfThread {
        boolean isOpen;
        private Map<String, UnstampedWrite> writes = new LinkedHashMap<>();

        private UnstampedWrite of(Change change) {
            return of(change.keyToArray());
        }

        UnstampedWrite of(byte[] key) {
            return writes.computeIfAbsent(NativeText.latin1(key), _ -> new UnstampedWrite(key));
        }

        /** Makes changes that get no stamps. */
        void ignoring(Runnable changes) {
            boolean wasOpen = isOpen;
            isOpen = false;
            try {
                changes.run();
            } finally {
                isOpen = wasOpen;
            }
        }

        /** Removes the writes and returns them, in the order in which their keys were first written. */
        Iterable<UnstampedWrite> take() {
            if (writes.isEmpty()) {
                return List.of();
            }
            Iterable<UnstampedWrite> taken = writes.values();
            writes = new LinkedHashMap<>(); // clearing would cost each later command the size of the largest table
            return taken;
        }
    }

    private final ThreadLocal<OfThread> threads = ThreadLocal.withInitial(OfThread::new);
    private final LocalRegion regions;

    OwnWrites(LocalRegion regions) {
        this.regions = regions;
    }

    OfThread ofThread() {
        return threads.get();
    }

    @Override
    public void changed(Change change) {
        OfThread thread = threads.get();
        if (!thread.isOpen
                || change.cause() != Change.Cause.COMMAND
                || change.db() != RegionCommands.DB
                || !regions.config().isReplicated(change.key(), change.keyLength())) {
            return;
        }
        if (change.isLoad()) {
            thread.of(change).isLoad = true;
            change.countLoad(); // other regions get this value too
        }
        switch (change.effect()) {
            case SET, SET_RANGE, DELETE -> thread.of(change).isWhole = true;
            case EXPIRE_AT -> thread.of(change).isExpiry = true;
            case EXTEND -> extended(thread.of(change), change.extension());
            case EDIT -> edited(thread.of(change), change);
            case FLUSH, SWAP, INVALIDATE, NOTE -> {}
        }
    }

    /** The stale mark of memcached's {@code md} takes the value's number away, and counts as a new value. */
    private static void extended(UnstampedWrite write, long extension) {
        write.isExtension = true;
        write.isWhole |= Extension.freshUntil(extension) != Extension.ALWAYS && Extension.uniqueOf(extension) == 0;
    }

    private static void edited(UnstampedWrite write, Change change) {
        int type = ValueType.of(change.type()).plain().number();
        write.type = type;
        write.isWhole |= !StampRecords.hasElements(type)
                || !Operations.forEachName(
                        Kind.of(change.type()),
                        change.value(),
                        change.valueLength(),
                        name -> write.addElement(NativeText.latin1(name)));
    }
}
