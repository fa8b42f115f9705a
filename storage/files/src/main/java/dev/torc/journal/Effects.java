package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.AccessHistory;
import dev.torc.store.Change;
import dev.torc.store.Extension;
import dev.torc.store.Keyspace;
import dev.torc.store.ReadAhead;
import dev.torc.store.Record;
import dev.torc.store.hashing.Slots;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.opaque.Patch;

/**
 * The effects in a frame, one after the other: writes them, and reads them back into a {@link Change}. A reader is a
 * cursor that can be used again.
 *
 * <pre>
 *  0   1  kind: 1 SET, 2 DELETE, 3 EXPIRE_AT, 4 SET_RANGE, 5 FLUSH, 6 SWAP, 7 EDIT, 8 EXTEND, 9 INVALIDATE, 10 NOTE
 *  1   1  SET, EDIT: type (low 4 bits), encoding (3 bits), 1 if other regions need not hear of it;
 *        others: cause, the ordinal of {@link Change.Cause}
 *  2   2  database
 *  4   2  hash slot; 0 for FLUSH, SWAP, INVALIDATE and NOTE
 *  6   1  SET, EXTEND: length of the extension; others: 0
 *  7   1  SET in a base: 4 if a history follows; else 0
 *  8   4  key length
 * 12   4  value length
 * 16   8  SET, EXPIRE_AT: Unix milliseconds, -1 never; SET_RANGE: offset; SWAP: the other database;
 *        INVALIDATE, NOTE: number; else 0. The upper 4 bytes of EDIT and SET_RANGE: the size before + 2
 * 24   k  key; INVALIDATE: {@link Change#details}
 *      v  value
 *      x  extension
 *      h  {@link AccessHistory}
 * </pre>
 */
public final class Effects {
    static final int HEADER = 24;

    private static final Change.Effect[] KINDS = {
        Change.Effect.SET,
        Change.Effect.DELETE,
        Change.Effect.EXPIRE_AT,
        Change.Effect.SET_RANGE,
        Change.Effect.FLUSH,
        Change.Effect.SWAP,
        Change.Effect.EDIT,
        Change.Effect.EXTEND,
        Change.Effect.INVALIDATE,
        Change.Effect.NOTE
    };
    private static final Change.Cause[] CAUSES = Change.Cause.values();
    private static final int SET = 1;
    private static final int FLUSH = 5;
    private static final int SWAP = 6;
    private static final int EDIT = 7;
    private static final int EXTEND = 8;
    private static final int INVALIDATE = 9;
    private static final int NOTE = 10;

    /** Marks a SET or EDIT that other regions need not get. Part of the encoding. */
    private static final int BY_REGION = 0x80;

    private long at;
    private long end;
    private int passed;
    private int highestDatabase;
    private final Change change = new Change();

    /** Returns how many bytes the effect of a change takes. */
    public static long size(Change change) {
        return switch (change.effect()) {
            case SET ->
                HEADER
                        + (long) change.keyLength()
                        + change.valueLength()
                        + Extension.length(change.extension())
                        + historyLength(change);
            case SET_RANGE, EDIT -> HEADER + (long) change.keyLength() + change.valueLength();
            case EXTEND -> HEADER + (long) change.keyLength() + Extension.length(change.extension());
            case INVALIDATE, NOTE -> HEADER + (long) change.detailsLength() + change.valueLength();
            case DELETE, EXPIRE_AT -> HEADER + (long) change.keyLength();
            case FLUSH, SWAP -> HEADER;
        };
    }

    private static int historyLength(Change change) {
        return change.effect() == Change.Effect.SET && change.history() != AccessHistory.NONE ? Integer.BYTES : 0;
    }

    /** Writes the effect of a change, which takes {@link #size} bytes. */
    public static void write(Change change, long to) {
        int kind;
        int detail = change.cause().ordinal();
        long key = change.key();
        int keyLength = change.keyLength();
        int valueLength = 0;
        long extension = 0;
        long argument = 0;
        switch (change.effect()) {
            case SET, EDIT -> {
                kind = change.effect() == Change.Effect.SET ? SET : EDIT;
                detail = change.type()
                        | change.encoding() << 4
                        | (change.cause() == Change.Cause.REGION || change.isLoad() ? BY_REGION : 0);
                valueLength = change.valueLength();
                argument = kind == SET ? change.expireAtMs() : sizeBefore(change);
                extension = kind == SET ? change.extension() : 0;
            }
            case EXTEND -> {
                kind = EXTEND;
                extension = change.extension();
            }
            case INVALIDATE, NOTE -> {
                kind = change.effect() == Change.Effect.NOTE ? NOTE : INVALIDATE;
                key = change.details();
                keyLength = change.detailsLength();
                valueLength = change.valueLength();
                argument = change.number();
            }
            case DELETE -> kind = 2;
            case EXPIRE_AT -> {
                kind = 3;
                argument = change.expireAtMs();
            }
            case SET_RANGE -> {
                kind = 4;
                valueLength = change.valueLength();
                argument = sizeBefore(change) | Integer.toUnsignedLong(change.offset());
            }
            case FLUSH -> {
                kind = FLUSH;
                keyLength = 0;
            }
            case SWAP -> {
                kind = SWAP;
                keyLength = 0;
                argument = change.offset();
            }
            default -> throw new IllegalArgumentException("effect " + change.effect());
        }
        long slot = concernsAllKeys(kind) ? 0 : change.slot();
        long extensionLength = Extension.length(extension);
        Memory.putLong(to, kind | detail << 8 | (long) change.db() << 16 | slot << 32 | extensionLength << 48);
        Memory.putLong(to + 8, keyLength | (long) valueLength << 32);
        Memory.putLong(to + 16, argument);
        Memory.copy(key, to + HEADER, keyLength);
        Memory.copy(change.value(), to + HEADER + keyLength, valueLength);
        Memory.copy(extension, to + HEADER + keyLength + valueLength, extensionLength);
        if (historyLength(change) != 0) {
            Memory.putByte(to + 7, Integer.BYTES);
            Memory.putInt(to + HEADER + keyLength + valueLength + extensionLength, change.history());
        }
    }

    /** Returns the bytes that {@link #write} writes. */
    public static byte[] toArray(Change change) {
        try (NativeBuffer buffer = NativeBuffer.confined(size(change))) {
            write(change, buffer.address());
            return buffer.toArray();
        }
    }

    /** Returns {@link Change#sizeBefore} as the upper half of an argument, in which 0 means unknown. */
    private static long sizeBefore(Change change) {
        return (long) change.sizeBefore() - Change.UNKNOWN << 32;
    }

    /** Starts reading a frame that a reader handed out. */
    public Effects of(long frame) {
        at = frame + Frame.HEADER;
        end = frame + Frame.length(Memory.getLong(frame)) - Frame.TRAILER;
        return this;
    }

    /** Starts reading unchecked effects that are not in a frame, one after the other. */
    public Effects of(long address, long length) {
        at = address;
        end = address + length;
        return this;
    }

    public boolean hasNext() {
        return at < end;
    }

    /** Returns the address of the next effect, which is also the end of the previous one. */
    public long address() {
        return at;
    }

    /** Returns the hash slot of the next effect's key. */
    public int slot() {
        return slot(at);
    }

    /** Returns the database of the next effect. */
    public int db() {
        return Memory.getShort(at + 2) & 0xFFFF;
    }

    /** Returns whether the next effect has no key: FLUSH, SWAP, INVALIDATE, NOTE. */
    public boolean concernsAllKeys() {
        return concernsAllKeys(Memory.getUnsignedByte(at));
    }

    private static boolean concernsAllKeys(int kind) {
        return kind == FLUSH || kind == SWAP || kind >= INVALIDATE;
    }

    /** Skips the next effect, which must be checked already. */
    public void skip() {
        long first = Memory.getLong(at);
        at += HEADER
                + (long) Memory.getInt(at + 8)
                + Memory.getInt(at + 12)
                + extensionLength(first)
                + historyLength(first);
    }

    /**
     * Returns the next effect. The object is reused by the next call.
     *
     * @throws IllegalStateException if this version does not know the effect
     */
    public Change next() {
        String problem = problem();
        if (!problem.isEmpty()) {
            throw new IllegalStateException(problem);
        }
        return checkedAt(at);
    }

    /** Returns the effect at an address like {@link #next}. It must be checked already. */
    Change checkedAt(long address) {
        at = address;
        long first = Memory.getLong(at);
        int kind = (int) first & 0xFF;
        int detail = (int) first >>> 8 & 0xFF;
        int keyLength = Memory.getInt(at + 8);
        int valueLength = Memory.getInt(at + 12);
        long argument = Memory.getLong(at + 16);
        Change.Effect effect = KINDS[kind - 1];
        boolean hasType = kind == SET || kind == EDIT;
        change.begin(
                effect,
                !hasType ? CAUSES[detail] : (detail & BY_REGION) != 0 ? Change.Cause.REGION : Change.Cause.COMMAND,
                (int) (first >>> 16) & 0xFFFF,
                (int) (first >>> 32) & 0xFFFF);
        change.key(at + HEADER, keyLength);
        change.value(hasType ? detail & 15 : 0, hasType ? detail >>> 4 & 7 : 0, at + HEADER + keyLength, valueLength);
        switch (effect) {
            case SET, EXPIRE_AT -> change.expireAtMs(argument);
            case SET_RANGE, SWAP -> change.offset((int) argument);
            case INVALIDATE -> change.number(argument).key(0, 0).details(at + HEADER, keyLength);
            case NOTE -> change.number(argument);
            case DELETE, FLUSH, EDIT, EXTEND -> {}
        }
        if (effect == Change.Effect.EDIT || effect == Change.Effect.SET_RANGE) {
            change.sizeBefore((int) (argument >>> 32) + Change.UNKNOWN);
        }
        int extensionLength = extensionLength(first);
        at += HEADER + (long) keyLength + valueLength;
        change.extension(extensionLength == 0 ? 0 : at);
        at += extensionLength;
        if (historyLength(first) != 0) {
            change.history(Memory.getInt(at));
            at += Integer.BYTES;
        }
        return change;
    }

    /**
     * Checks all remaining effects.
     *
     * @return a description of the problem, or an empty string
     */
    public String problemOfRest() {
        passed = 0;
        highestDatabase = 0;
        while (hasNext()) {
            String problem = problem();
            if (!problem.isEmpty()) {
                return problem;
            }
            long first = Memory.getLong(at);
            int db = (int) (first >>> 16) & 0xFFFF;
            db = (first & 0xFF) == SWAP ? Math.max(db, Memory.getInt(at + 16)) : db;
            highestDatabase = Math.max(highestDatabase, db == Keyspace.HIDDEN ? 0 : db);
            skip();
            passed++;
        }
        return "";
    }

    /** Returns the number of effects that {@link #problemOfRest} has found valid. */
    int passed() {
        return passed;
    }

    /** Returns the highest database that {@link #problemOfRest} has seen, without the hidden one. */
    int highestDatabase() {
        return highestDatabase;
    }

    /** Returns the hash slot of the effect at an address. */
    static int slot(long effect) {
        return Memory.getShort(effect + 4) & 0xFFFF;
    }

    /** Adds the key of a checked effect to the next run of a read-ahead. */
    static void readAhead(long effect, Keyspace keyspace, ReadAhead ahead) {
        int db = Memory.getShort(effect + 2) & 0xFFFF;
        if (db < keyspace.databases()) {
            ahead.add(db, keyspace.hasher().hash(effect + HEADER, Memory.getInt(effect + 8), slot(effect)));
        }
    }

    private static int extensionLength(long first) {
        return (int) (first >>> 48) & 0xFF;
    }

    private static int historyLength(long first) {
        return (int) (first >>> 56);
    }

    /** Returns the problem with the next effect, or an empty string. */
    public String problem() {
        long left = end - at;
        if (left < HEADER) {
            return "effect of " + left + " bytes (expected: at least " + HEADER + ")";
        }
        long first = Memory.getLong(at);
        int kind = (int) first & 0xFF;
        if (kind == 0 || kind > KINDS.length) {
            return "kind of effect " + kind + " (expected: 1 to " + KINDS.length + ")";
        }
        int detail = (int) first >>> 8 & 0xFF;
        if (kind != SET && kind != EDIT && detail >= CAUSES.length) {
            return "cause " + detail + " (expected: 0 to " + (CAUSES.length - 1) + ")";
        }
        if (slot() >= Slots.COUNT) {
            return "hash slot " + slot() + " (expected: below " + Slots.COUNT + ")";
        }
        int keyLength = Memory.getInt(at + 8);
        int valueLength = Memory.getInt(at + 12);
        int extensionLength = extensionLength(first);
        int historyLength = historyLength(first);
        if (historyLength != 0 && (kind != SET || historyLength != Integer.BYTES)) {
            return "history of " + historyLength + " bytes (expected: 0, or 4 in a SET)";
        }
        if (keyLength < 0
                || valueLength < 0
                || HEADER + (long) keyLength + valueLength + extensionLength + historyLength > left) {
            return "key length " + keyLength + " and value length " + valueLength + " (expected: at most "
                    + (left - HEADER) + " in all)";
        }
        if (extensionLength > 0
                && (kind != SET && kind != EXTEND
                        || !Extension.isWellFormed(at + HEADER + keyLength + valueLength, extensionLength))) {
            return "extension of " + extensionLength + " bytes that makes no sense";
        }
        if (kind == EDIT) {
            int type = detail & 15;
            if (Record.isOpaqueType(type) && type <= Record.LAST_OPAQUE) {
                return Patch.isWellFormed(at + HEADER + keyLength, valueLength) ? "" : "a patch that makes no sense";
            }
            if (!Kind.exists(type)) {
                return "change of a collection of type " + type + " (expected: one that this version knows)";
            }
            if (!Operations.areWellFormed(Kind.of(type), at + HEADER + keyLength, valueLength)) {
                return "operations on a collection that make no sense";
            }
        }
        return "";
    }
}
