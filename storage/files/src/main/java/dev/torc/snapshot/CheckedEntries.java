package dev.torc.snapshot;

import dev.torc.journal.EntryCheck;
import dev.torc.journal.Replay;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionView;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.PackedValue;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Checks the effects of a file from elsewhere before they are applied, as deeply as the values of a dump. The pieces of
 * a base's stream make sense only together, so {@link #checkValues} follows at the end. Methods throw a
 * {@link DivergedValueException} that says what is wrong.
 */
final class CheckedEntries implements Replay.Applier, AutoCloseable {
    private record Tools(CollectionBuffer buffer, EntryCheck check, PackedValue packed) {}

    private final Keyspace keyspace;
    private final Replay.Applier next;
    private final ThreadLocal<Tools> ofThread = ThreadLocal.withInitial(this::newTools);
    private final Queue<Tools> all = new ConcurrentLinkedQueue<>();

    CheckedEntries(Keyspace keyspace, Replay.Applier next) {
        this.keyspace = keyspace;
        this.next = next;
    }

    private Tools newTools() {
        CollectionBuffer buffer = new CollectionBuffer(keyspace);
        Tools tools = new Tools(buffer, new EntryCheck(keyspace.pages(), buffer), new PackedValue(keyspace.pages()));
        all.add(tools);
        return tools;
    }

    @Override
    public void apply(Change change, Key key, long nowMs) {
        int slot = ChangeReplay.concernsAllKeys(change) ? change.slot() : Slots.of(change.key(), change.keyLength());
        if (slot != change.slot()) {
            throw new DivergedValueException(
                    "hash slot " + change.slot() + " (expected: " + slot + ", that of its key)");
        }
        Tools tools = ofThread.get();
        try {
            tools.check.checkPiece(change);
        } catch (IllegalArgumentException e) {
            throw new DivergedValueException(String.valueOf(e.getMessage()));
        }
        if (change.effect() == Change.Effect.SET && Record.isCollectionType(change.type())) {
            PackedValue built = tools.packed.of(tools.buffer.collection());
            change.value(change.type(), change.encoding(), built.address(), built.length());
        }
        next.apply(change, key, nowMs);
    }

    /** Looks for contradictions within the values of the keyspace. */
    void checkValues() {
        CollectionView view = new CollectionView();
        keyspace.forEachPartition(partition -> {
            for (int db = 0; db <= keyspace.hidden(); db++) {
                keyspace.walks().forEach(partition, db, Long.MIN_VALUE, record -> {
                    if (Record.hasCollection(record)) {
                        check(view.open(partition, record));
                    } else if (Record.isOpaque(record)) {
                        check(ofThread.get().packed.of(partition, record));
                    }
                });
            }
        });
    }

    private static void check(Collection value) {
        refuse(CollectionType.of(value.kind()).problem(value));
    }

    /** The journal behind a base may bring the rest of an incomplete value. */
    private static void check(PackedValue opaque) {
        if (!opaque.isLost() && !opaque.bytes().isIncomplete()) {
            refuse(OpaqueTypes.problem(opaque.bytes()));
        }
    }

    private static void refuse(String problem) {
        if (!problem.isEmpty()) {
            throw new DivergedValueException(problem);
        }
    }

    @Override
    public void close() {
        for (Tools tools : all) {
            tools.buffer.close();
            tools.check.close();
            tools.packed.close();
        }
    }
}
