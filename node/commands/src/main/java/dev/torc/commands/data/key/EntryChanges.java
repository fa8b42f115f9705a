package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.journal.Effects;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.CollectionView;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Extension;
import dev.torc.store.OpaqueView;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.store.types.ValueType;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;
import dev.torc.values.stream.StreamCheck;
import dev.torc.values.stream.StreamEditCheck;
import org.jspecify.annotations.Nullable;

/**
 * Applies the checked effects of one ENTRY APPLY to its key. If one fails after the key was changed, the key is
 * deleted: a miss is better than half a value.
 *
 * <p>To undo the effects instead would need a copy of the value.
 */
final class EntryChanges {
    private final Call call;
    private final Key key;
    private final Partition partition;
    private final CollectionBuffer last;
    private final CollectionView view = new CollectionView();
    private boolean isChanged;

    /** @param last has the collection of the last SET */
    EntryChanges(Call call, Key key, CollectionBuffer last) {
        this.call = call;
        this.key = key;
        this.partition = call.partition(key);
        this.last = last;
    }

    /** @throws DivergedValueException if an effect does not fit the key's value */
    void apply(long address, int length) {
        Effects effects = new Effects().of(address, length);
        long from = address;
        boolean replaces = false;
        while (effects.hasNext()) {
            long at = effects.address();
            Change.Effect effect = effects.next().effect();
            if (effect == Change.Effect.SET || effect == Change.Effect.DELETE) {
                from = at; // what comes before has no consequence
                replaces = true;
            }
        }
        long record = replaces ? call.findMetadata(key, Access.WRITE) : call.findView(key, Access.WRITE);
        long rest = address + length - from;
        StreamEditCheck edits = replaces || !isStream(record) ? null : editsOf(open(record), effects.of(from, rest));
        boolean isEdited = false;
        boolean isPutTogether = false;
        try {
            for (effects.of(from, rest); effects.hasNext(); ) {
                Change effect = effects.next().db(call.db()).key(key.address(), key.length());
                isEdited |= effect.effect() == Change.Effect.EDIT;
                isPutTogether |= isPatch(effect) && (replaces || Patch.isLastPiece(effect.value()));
                apply(effect, record);
                record = partition.findDeadOrAlive(call.db(), key);
            }
            if (isEdited && isStream(record)) {
                requireSound(open(record), edits);
            } else if (isPutTogether && record != 0) {
                requireSound(record);
            }
        } catch (RuntimeException e) {
            if (isChanged) {
                partition.delete(call.db(), key);
            }
            throw e;
        }
        if (record != 0 && Record.hasExpiry(record) && Record.expireAtMs(record) < call.nowMs()) {
            partition.delete(call.db(), key);
        }
    }

    private static boolean isPatch(Change effect) {
        return effect.effect() == Change.Effect.EDIT && Record.isOpaqueType(effect.type());
    }

    /** Checks an opaque value once it is whole. A later patch is not checked: that would cost the value's length. */
    private void requireSound(long record) {
        OpaqueBytes value = new OpaqueView().open(partition, record);
        String problem = value.isIncomplete() ? "" : OpaqueTypes.problem(value);
        if (!problem.isEmpty()) {
            throw new DivergedValueException(problem);
        }
    }

    private static boolean isStream(long record) {
        return record != 0 && Record.type(record) == Record.STREAM;
    }

    /** Returns one check for all edits of a stream. A check for each of them could read the whole stream each time. */
    private static StreamEditCheck editsOf(Collection rows, Effects effects) {
        StreamEditCheck check = new StreamEditCheck(rows);
        while (effects.hasNext()) {
            Change effect = effects.next();
            if (effect.effect() == Change.Effect.EDIT && effect.type() == Record.STREAM) {
                check.add(rows, effect.value(), effect.valueLength());
            }
        }
        return check;
    }

    /** @param edits null if the command has brought the whole stream */
    private static void requireSound(Collection rows, @Nullable StreamEditCheck edits) {
        String problem = edits == null ? new StreamCheck().problem(rows) : edits.problem(rows);
        if (!problem.isEmpty()) {
            throw new DivergedValueException(problem);
        }
    }

    private void apply(Change effect, long record) {
        effect.extension(adopted(effect.extension())).history(AccessHistory.NONE);
        switch (effect.effect()) {
            case SET -> {
                if (Record.isCollectionType(effect.type())) {
                    isChanged = true;
                    last.store(call.db(), key, partition, effect, call.nowMs());
                    return;
                }
            }
            case DELETE -> partition.outdate(call.db(), key);
            case EXPIRE_AT, EXTEND -> {
                if (record == 0) {
                    throw new DivergedValueException("no key (expected: a value)");
                }
            }
            case SET_RANGE -> fit(effect, record, Record.STRING);
            case EDIT -> {
                edit(effect, record);
                return;
            }
            case FLUSH, SWAP, INVALIDATE, NOTE -> throw new IllegalArgumentException("not an effect of one key");
        }
        replay(effect);
    }

    private void replay(Change effect) {
        isChanged = true;
        ChangeReplay.applyLocked(call.keyspace(), effect, new Key(), call.nowMs());
    }

    /** Returns an extension whose tags count from now. */
    private long adopted(long extension) {
        if (extension == 0) {
            return 0;
        }
        Extension own = new Extension().read(extension);
        own.retag(call.keyspace().invalidations().last());
        return own.write(call.scratch());
    }

    /** Compares the key with what an effect expects, and makes the effect expect exactly that. */
    private void fit(Change effect, long record, int type) {
        if (record == 0 || effect.sizeBefore() == Change.MISSING) {
            effect.requireSizeBefore(Change.MISSING);
            effect.sizeBefore(Change.MISSING);
        } else if (!ValueType.ofRecord(record).plain().equals(ValueType.of(type).plain())) {
            throw new DivergedValueException(ValueType.ofRecord(record).description() + " (expected: "
                    + ValueType.of(type).description() + ")");
        } else {
            effect.requireSizeBefore(Record.hasCollection(record) ? open(record).count() : Record.stringLength(record));
        }
    }

    private Collection open(long record) {
        return view.open(partition, record);
    }

    private void edit(Change effect, long record) {
        if (effect.type() == Record.EXPIRING_HASH && effect.sizeBefore() > 0 && !removesAny(effect)) {
            // Fields expire here by this server's clock, so the hash may have become smaller, or be gone.
            if (record == 0 && !hasLivingField(effect)) {
                return;
            }
            if (record != 0 && Record.type(record) == effect.type()) {
                effect.sizeBefore(Math.min(effect.sizeBefore(), open(record).count()));
            }
        }
        fit(effect, record, effect.type());
        replay(effect);
    }

    private static boolean removesAny(Change edit) {
        return Operations.removeAny(Kind.EXPIRING_HASH, edit.value(), edit.valueLength());
    }

    private boolean hasLivingField(Change edit) {
        boolean[] lives = {false};
        Operations.visit(
                Kind.EXPIRING_HASH,
                edit.value(),
                edit.valueLength(),
                (expireAtMs, _, _, _, _) -> lives[0] |= expireAtMs >= call.nowMs());
        return lives[0];
    }
}
