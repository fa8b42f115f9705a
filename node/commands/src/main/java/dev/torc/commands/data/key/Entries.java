package dev.torc.commands.data.key;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.journal.Effects;
import dev.torc.journal.EntryCheck;
import dev.torc.journal.EntryPieces;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Compression;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import dev.torc.values.opaque.Patch;

/** ENTRY GET and ENTRY APPLY: entries in Torc's own form, with all that belongs to them. */
final class Entries {
    private static final int KEY = 2;
    private static final int EFFECTS = 3;

    /** How many times larger than its effects a collection may be in memory, with its trees. */
    private static final int COLLECTION_GROWTH_MAX = 4;

    /** A low estimate of the bytes that a collection's entry takes in an effect. */
    private static final int BYTES_AN_ENTRY = 8;

    /** Most effects of one ENTRY APPLY that are no {@link #isPiece pieces}. Each may copy the whole value or key. */
    private static final int COPYING_MAX = 16;

    /** How many times longer than a piece its key may be. The store hashes and journals the key for each effect. */
    private static final int KEY_GROWTH_MAX = 16;

    private final Call call;
    private int replied;

    private Entries(Call call) {
        this.call = call;
    }

    /** ENTRY GET key: replies with an array of effects. */
    static void get(Call call) {
        long record = call.findView(call.key());
        if (record == 0) {
            call.reply().nullValue();
            return;
        }
        EntryPieces pieces = new EntryPieces(call.keyspace().pages());
        if (EntryPieces.isLargeCollection(record) && call.unlocksAfterHandler()) {
            pieces.freeze(call.partition(call.key()), call.db(), record);
            call.finishUnlocked(() -> new Entries(call).replyAndClose(pieces));
        } else {
            pieces.open(call.partition(call.key()), call.db(), record);
            new Entries(call).replyAndClose(pieces);
        }
    }

    private void replyAndClose(EntryPieces pieces) {
        try (pieces) {
            long array = call.reply().beginDeferred();
            pieces.all(this::reply);
            call.reply().endArray(array, replied);
        }
    }

    private void reply(Change effect) {
        int size = Math.toIntExact(Effects.size(effect));
        try (NativeBuffer buffer = size <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(size)) {
            long address = buffer == null ? call.scratch() : buffer.address();
            Effects.write(effect, address);
            call.reply().bulk(address, size);
        }
        replied++;
    }

    /** ENTRY COMPRESSED. A server without a memory limit has nothing to do. */
    static void compressed(Call call) {
        if (call.keyspace().compressionStarter().prepareIf(true) instanceof Compression compression) {
            compression.inherit();
        } else if (call.keyspace().memory().maxmemory() != 0) {
            throw new CommandException(
                    "ERR cannot load zstd; the temporary directory must be writable and allow execution");
        }
        call.reply().ok();
    }

    /** ENTRY APPLY key effects [NX]. */
    static void apply(Call call) {
        boolean onlyIfMissing = call.count() == EFFECTS + 2 && call.is(EFFECTS + 1, "nx");
        if (call.count() > EFFECTS + 1 && !onlyIfMissing) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (onlyIfMissing && call.findMetadata(call.key(KEY), Access.PEEK) != 0) {
            call.reply().nullValue();
            return;
        }
        CollectionBuffer last = call.build(new Collection[0], call.length(EFFECTS) / BYTES_AN_ENTRY, _ -> check(call));
        if (last == null) {
            return;
        }
        try {
            new EntryChanges(call, call.key(KEY), last).apply(call.address(EFFECTS), call.length(EFFECTS));
            call.reply().ok();
        } catch (DivergedValueException e) {
            call.reply().error("MISFIT " + e.getMessage());
        }
    }

    /** Checks all effects. Returns a buffer with the collection of the last SET. */
    private static CollectionBuffer check(Call call) {
        CollectionBuffer buffer = call.newCollection();
        Effects effects = effects(call);
        int type = -1;
        int copying = 0;
        try (EntryCheck check = new EntryCheck(call.keyspace().pages(), buffer)) {
            do {
                if (!effects.problem().isEmpty()) {
                    throw new IllegalArgumentException(effects.problem());
                }
                Change effect = effects.next();
                if (ChangeReplay.concernsAllKeys(effect)) {
                    throw new IllegalArgumentException(effect.effect() + " (expected: an effect of one key)");
                }
                if (!isPiece(effect, type, call.length(KEY)) && ++copying > COPYING_MAX) {
                    throw new IllegalArgumentException("more than " + COPYING_MAX
                            + " effects that may copy the whole value or key (expected: several commands)");
                }
                type = effect.type();
                check.check(effect);
                if (endOfRange(effect) > StringCommands.maxLength(call)) {
                    throw new IllegalArgumentException(
                            "string of " + endOfRange(effect) + " bytes (expected: within proto-max-bulk-len)");
                }
            } while (effects.hasNext());
            return buffer;
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR bad effects, " + e.getMessage());
        }
    }

    /**
     * Returns whether an effect costs only its own bytes.
     *
     * @param typeBefore that of the effect before it; an EDIT of another type converts a hash
     */
    private static boolean isPiece(Change effect, int typeBefore, int keyLength) {
        boolean isInPlace = effect.effect() == Change.Effect.EDIT
                ? effect.type() == typeBefore && growthByPatch(effect) == 0
                : effect.effect() == Change.Effect.SET_RANGE && endOfRange(effect) <= effect.sizeBefore();
        return isInPlace && keyLength <= KEY_GROWTH_MAX * Effects.size(effect);
    }

    private static Effects effects(Call call) {
        return new Effects().of(call.address(EFFECTS), call.length(EFFECTS));
    }

    private static long endOfRange(Change effect) {
        return effect.effect() == Change.Effect.SET_RANGE ? (long) effect.offset() + effect.valueLength() : 0;
    }

    private static long growthByPatch(Change effect) {
        boolean isPatch = effect.effect() == Change.Effect.EDIT && Record.isOpaqueType(effect.type());
        return isPatch ? Math.max(0, Patch.valueLength(effect.value()) - Math.max(0, effect.sizeBefore())) : 0;
    }

    /** Returns how many bytes the effects may add beyond their own. */
    static long memoryNeed(Call call) {
        long need = 0;
        boolean stores = false;
        for (Effects effects = effects(call); effects.problem().isEmpty(); ) {
            Change effect = effects.next();
            stores |= effect.effect() != Change.Effect.DELETE;
            need += Math.clamp(
                    endOfRange(effect) - Math.max(0, effect.sizeBefore()), 0, StringCommands.maxLength(call));
            need += growthByPatch(effect);
            need += Record.isCollectionType(effect.type()) ? (COLLECTION_GROWTH_MAX - 1L) * effect.valueLength() : 0;
        }
        return stores ? need : MemoryNeed.NOTHING;
    }
}
