package dev.torc.journal;

import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.store.notes.Notes;
import dev.torc.store.types.CollectionType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.View;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.stream.Rows;

/**
 * Checks effects that no server has vouched for, as deeply as that is possible without the key's value. {@link Effects}
 * has checked their lengths. A collection is built anew from its entries, so the store never gets a client's own bytes.
 */
public final class EntryCheck implements AutoCloseable {
    /** The latest time at which a field may expire, in Unix milliseconds. RDB files cannot hold all later ones. */
    private static final double FIELD_TIME_MAX = 0x1p62;

    private final CollectionBuffer buffer;
    private final Operations operations;
    private final View view = new View();
    private final Collection packed = new Collection(view, 0);

    /** @param buffer gets the collection of each SET that is checked */
    public EntryCheck(PageHeap pages, CollectionBuffer buffer) {
        this.buffer = buffer;
        this.operations = new Operations(pages);
    }

    /** @throws IllegalArgumentException if no server can have written the effect; the message says why */
    public void check(Change effect) {
        checkPiece(effect);
        String problem = effect.effect() == Change.Effect.SET ? contradiction(effect) : "";
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
    }

    private String contradiction(Change set) {
        if (Record.isOpaqueType(set.type())) {
            OpaqueBytes value = new OpaqueBytes().of(set.value(), set.valueLength());
            return value.isIncomplete() ? "" : OpaqueTypes.problem(value);
        }
        return set.type() == Record.STRING
                ? ""
                : CollectionType.of(Kind.of(set.type())).problem(buffer.collection());
    }

    /** Checks an effect like {@link #check}, but allows a value whose parts contradict each other. */
    public void checkPiece(Change effect) {
        int valueMax = effect.effect() == Change.Effect.NOTE ? Notes.TEXT_MAX : Record.VALUE_MAX;
        if (effect.keyLength() > Record.KEY_MAX || effect.valueLength() > valueMax) {
            throw bad(
                    "key of " + effect.keyLength() + " and value of " + effect.valueLength() + " bytes",
                    "at most " + Record.KEY_MAX + " and " + valueMax);
        }
        switch (effect.effect()) {
            case SET -> {
                requireTime(effect.expireAtMs());
                value(effect);
            }
            case EXPIRE_AT -> requireTime(effect.expireAtMs());
            case EDIT -> {
                if (!Record.isOpaqueType(effect.type())) {
                    entries(Kind.of(effect.type()), effect.value(), effect.valueLength());
                }
            }
            case SET_RANGE -> {
                if (effect.offset() < 0 || (long) effect.offset() + effect.valueLength() > Record.VALUE_MAX) {
                    throw bad("offset " + effect.offset(), "within " + Record.VALUE_MAX);
                }
            }
            case DELETE, EXTEND, FLUSH, SWAP, INVALIDATE, NOTE -> {}
        }
    }

    private static void requireTime(long expireAtMs) {
        if (expireAtMs < Record.NEVER) {
            throw bad("expiry time " + expireAtMs, "Unix milliseconds, or -1");
        }
    }

    private void value(Change effect) {
        int highest = effect.type() == Record.STRING ? Record.KNOWN_ORIGIN : Record.LARGE;
        if (effect.encoding() > highest) {
            throw bad("encoding " + effect.encoding(), "0 to " + highest);
        }
        if (effect.type() == Record.STRING) {
            return;
        }
        if (OpaqueTypes.exists(effect.type())) {
            if (!effect.beginsWithItsType() || effect.valueLength() > OpaqueBuffer.LENGTH_MAX) {
                throw bad(
                        "value of " + effect.valueLength() + " bytes",
                        OpaqueTypes.of(effect.type()).description());
            }
            return;
        }
        Kind kind = Kind.of(effect.type());
        if (!CollectionHead.isPacked(kind, effect.value(), effect.valueLength())) {
            throw bad("value of " + effect.valueLength() + " bytes", "a collection");
        }
        view.of(effect.value(), effect.valueLength());
        operations.clear();
        operations.add(packed.open(kind, null), 0);
        if (operations.length() > Record.VALUE_MAX) {
            throw bad("collection of " + operations.length() + " bytes", "several pieces");
        }
        entries(kind, operations.address(), (int) operations.length());
        Collection built = buffer.begin(effect.type());
        Operations.apply(built, operations.address(), (int) operations.length());
        if (built.count() != packed.count()) {
            throw bad("an entry twice", "each name once");
        }
    }

    private static void entries(Kind kind, long address, int length) {
        Operations.visit(kind, address, length, (score, name, nameLength, value, valueLength) -> {
            if (valueLength == Operations.NO_VALUE) {
                return;
            }
            if (kind == Kind.STREAM && !Rows.isWellFormed(name, nameLength, value, valueLength)) {
                throw bad("row of " + nameLength + " and " + valueLength + " bytes", "a row of a stream");
            }
            boolean isTime = score == Kind.NEVER || score >= 1 && score <= FIELD_TIME_MAX && score == Math.rint(score);
            if (kind == Kind.EXPIRING_HASH && !isTime) {
                throw bad("expiry time of a field " + score, "Unix milliseconds");
            }
        });
    }

    private static IllegalArgumentException bad(String what, String expected) {
        return new IllegalArgumentException(what + " (expected: " + expected + ")");
    }

    @Override
    public void close() {
        operations.close();
    }
}
