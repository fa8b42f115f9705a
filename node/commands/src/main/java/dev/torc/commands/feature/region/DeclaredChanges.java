package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.Declaration;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.KeyFlag;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.util.function.LongSupplier;

/**
 * Puts into the journal that a client has declared a key changed, if the command has had no effect here. Another region
 * may have the key, or the member, that this one lacks.
 *
 * <p>Every command that writes declares its written keys changed, unless it fails or is {@link Trait#TENTATIVE}. The
 * journal then gets an effect that changes nothing ({@link Partition#declareChange}). So restarts, replicas and older
 * versions carry it like any other. One per event loop.
 */
public final class DeclaredChanges implements CommandHandler {
    private final LocalRegion regions;
    private final Declaration declaration;
    private final Key key = new Key();
    private final LongSupplier errors;
    private CommandHandler next = _ -> {};

    /** @param errors counts the event loop's error replies. A command that fails declares nothing */
    public DeclaredChanges(Call call, LongSupplier errors) {
        this.regions = LocalRegion.of(call.server());
        this.declaration = Declaration.of(call);
        this.errors = errors;
    }

    /** Returns a handler for one run of a command that writes. It is this object, so that nothing is allocated. */
    public CommandHandler around(CommandHandler handler) {
        next = handler;
        return this;
    }

    @Override
    public void run(Call call) {
        CommandSpec spec = call.spec();
        KeyPositions keys = call.keys();
        int written = 0;
        int last = 0;
        for (int i = 0; i < keys.count(); i++) {
            if (isWritten(keys, i)) {
                written++;
                last = keys.position(i);
            }
        }
        if (written == 0 || call.db() != RegionCommands.DB) {
            next.run(call);
            return;
        }
        Partition ofLast = call.keyspace().partitionOf(call.hash(last));
        long changesBefore = ofLast.stats().changes();
        long errorsBefore = errors.getAsLong();
        declaration.clear();
        next.run(call);
        if (spec.has(Trait.NAMES_ELEMENTS)) {
            int first = -spec.arity() - 1;
            declaration.elementsChanged(first, call.count() - first);
        }
        boolean isDone = errors.getAsLong() == errorsBefore && !call.client().postponed() && !call.hasRest();
        if (isDone && (declaration.isMade() || !spec.has(Trait.TENTATIVE) && !declaration.isDropped())) {
            declare(call, keys, written == 1 && ofLast.stats().changes() != changesBefore);
        }
    }

    private static boolean isWritten(KeyPositions keys, int i) {
        return keys.has(i, KeyFlag.RW) || keys.has(i, KeyFlag.OW) || keys.has(i, KeyFlag.RM);
    }

    /** @param hasEffect whether the journal is known to have the keys already */
    private void declare(Call call, KeyPositions keys, boolean hasEffect) {
        if (hasEffect && declaration.names() == 0) {
            return;
        }
        for (int i = 0; i < keys.count(); i++) {
            if (isWritten(keys, i)) {
                call.key(keys.position(i), key);
                declare(call, call.partition(key), hasEffect, keys.has(i, KeyFlag.OW));
            }
        }
    }

    private void declare(Call call, Partition partition, boolean hasEffect, boolean isOverwritten) {
        boolean isReplicated = regions.config().isReplicated(key.address(), key.length());
        if (isReplicated && declaration.names() > 0) {
            declareElements(call, partition, hasEffect);
        } else if (!hasEffect) {
            // A key that is there was overwritten with an effect. A replicated one has the same value everywhere.
            boolean onlyIfMissing = isOverwritten || isReplicated;
            if (!onlyIfMissing || partition.find(call.db(), key, call.nowMs(), Partition.Access.OBSERVE) == 0) {
                record(call, partition);
            }
        }
    }

    /** An expired key that is still in memory is deleted, since replicas will take the journal's DELETE at its word. */
    private void record(Call call, Partition partition) {
        boolean isMissing = partition.find(call.db(), key, call.nowMs(), Partition.Access.PEEK) == 0;
        if (!isMissing || !partition.delete(call.db(), key)) {
            partition.declareChange(call.db(), key, call.nowMs());
        }
    }

    /** Has the named elements stamped, and not the whole key: its other elements stay in all regions. */
    private void declareElements(Call call, Partition partition, boolean hasEffect) {
        OwnWrites.OfThread noted = regions.writes.ofThread();
        if (!hasEffect) {
            noted.ignoring(() -> record(call, partition));
        }
        UnstampedWrite write = noted.of(key.toArray());
        write.type = switch (call.spec().group()) {
            case "hash" -> Record.HASH;
            case "set" -> Record.SET;
            default -> Record.SORTED_SET;
        };
        for (int i = 0; i < declaration.names(); i++) {
            write.addElement(NativeText.latin1(call.bytes(declaration.firstName() + i)));
        }
    }
}
