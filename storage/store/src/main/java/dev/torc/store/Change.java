package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Slots;
import dev.torc.store.notes.Notes;
import dev.torc.values.opaque.OpaqueBytes;

/**
 * One effect on the data, as {@link ChangeSink} receives it. Each partition reuses its own object. To replay effects,
 * fill another one and pass it to {@link ChangeReplay#apply}.
 */
public final class Change {
    /** The kind of change. */
    public enum Effect {
        /** The key now has this type, encoding, value and expiry, whatever it had before. */
        SET,
        /** The key was removed. */
        DELETE,
        /** The key's expiry time is now {@link Change#expireAtMs}. {@link Record#NEVER} means none. */
        EXPIRE_AT,
        /**
         * The bytes at {@link Change#value} were written at {@link Change#offset} of the string. Zero bytes filled any
         * gap before them.
         */
        SET_RANGE,
        /**
         * The {@link dev.torc.values.Operations} at {@link Change#value} changed the key's collection. A missing key
         * counts as an empty collection, and a collection that becomes empty is removed. Apply this effect only once,
         * because positions in a list change. For an opaque type, the value is a {@link dev.torc.values.opaque.Patch}.
         */
        EDIT,
        /** The key's {@link Extension} is now {@link Change#extension}, or none if that is 0. */
        EXTEND,
        /**
         * The {@link InvalidatedTags} were invalidated. {@link Change#number} is the invalidation's number. Reported
         * once, with the partitions locked that may have such a tag.
         */
        INVALIDATE,
        /**
         * The text at {@link Change#value} now has the number {@link Change#number} in {@link Notes}. Reported once,
         * with all partitions locked.
         */
        NOTE,
        /** The database was emptied. Reported once, without a key, with all partitions locked. */
        FLUSH,
        /**
         * The databases {@link Change#db} and {@link Change#offset} were swapped. Reported once, with all partitions
         * locked.
         */
        SWAP
    }

    /** The reason for a change. */
    public enum Cause {
        COMMAND,
        EXPIRED,
        EVICTED,
        /** Fields of a hash have expired. */
        FIELDS_EXPIRED,
        /** All fields of a hash have expired, and it is gone. */
        ALL_FIELDS_EXPIRED,
        /** Another region changed its data, and this one follows. Relays do not tell it to others again. */
        REGION
    }

    /** Value of {@link #sizeBefore} if the key did not exist. */
    public static final int MISSING = -1;

    /** Value of {@link #sizeBefore} if the change does not tell it. Earlier versions never did. */
    public static final int UNKNOWN = -2;

    Effect effect = Effect.SET;
    Cause cause = Cause.COMMAND;
    int db;
    long hash;
    long key;
    int keyLength;
    int type;
    int encoding;
    long value;
    int valueLength;
    long expireAtMs;
    int offset;
    long extension;
    long number;
    private long details;
    private int detailsLength;
    int sizeBefore = UNKNOWN;
    int history;
    boolean isLoad;
    boolean isFill;
    private long trailer;

    /**
     * Resets this object for a new change, without key, value and expiry time. For changes without a key, the slot has
     * no meaning.
     */
    public Change begin(Effect effect, Cause cause, int db, int slot) {
        this.effect = effect;
        this.cause = cause;
        this.db = db;
        isLoad = false;
        isFill = false;
        trailer = 0;
        detailsLength = 0;
        history = AccessHistory.NONE;
        sizeBefore = UNKNOWN;
        hash = (long) slot << (64 - Slots.BITS);
        return key(0, 0).value(0, 0, 0, 0).expireAtMs(Record.NEVER).offset(0).extension(0);
    }

    /** Sets the address of an {@link Extension}'s bytes, or 0 for none. */
    public Change extension(long address) {
        extension = address;
        return this;
    }

    /** Sets the number of an invalidation or a note. */
    public Change number(long number) {
        this.number = number;
        return this;
    }

    public Change details(long address, int length) {
        details = address;
        detailsLength = length;
        return this;
    }

    /** Returns the address of what an {@code INVALIDATE} has beside its value, see {@link InvalidatedTags}. */
    public long details() {
        return details;
    }

    public int detailsLength() {
        return detailsLength;
    }

    public Change history(int history) {
        this.history = history;
        return this;
    }

    /** Returns the {@link AccessHistory} that a {@code SET} gives the key. Only those of a journal's base have one. */
    public int history() {
        return history;
    }

    public Change sizeBefore(int size) {
        sizeBefore = size;
        return this;
    }

    /**
     * Returns what the key held before an {@code EDIT} or a {@code SET_RANGE}: the number of its collection's entries
     * or of its string's bytes, {@link #MISSING} or {@link #UNKNOWN}.
     */
    public int sizeBefore() {
        return sizeBefore;
    }

    /**
     * Compares {@link #sizeBefore} with what the key holds here.
     *
     * @throws DivergedValueException if they differ
     */
    public void requireSizeBefore(int size) {
        if (sizeBefore != UNKNOWN && sizeBefore != size) {
            throw new DivergedValueException(
                    (size == MISSING ? "no key" : "size " + size) + " (expected: a value of size " + sizeBefore + ")");
        }
    }

    public Change db(int db) {
        this.db = db;
        return this;
    }

    public Change key(long address, int length) {
        key = address;
        keyLength = length;
        return this;
    }

    public Change value(int type, int encoding, long address, int length) {
        this.type = type;
        this.encoding = encoding;
        value = address;
        valueLength = length;
        return this;
    }

    public Change expireAtMs(long atMs) {
        expireAtMs = atMs;
        return this;
    }

    public Change offset(int offset) {
        this.offset = offset;
        return this;
    }

    /**
     * Describes a note.
     *
     * @param text a copy of the note's text
     */
    public Change ofNote(Notes.Note note, NativeBuffer text) {
        return ofNote(note, text, Cause.COMMAND);
    }

    Change ofNote(Notes.Note note, NativeBuffer text, Cause cause) {
        return begin(Effect.NOTE, cause, note.db(), 0)
                .value(0, 0, text.address(), (int) text.size())
                .number(note.number());
    }

    public Effect effect() {
        return effect;
    }

    public Cause cause() {
        return cause;
    }

    /**
     * Returns whether a client has only loaded a missing value that its database had already, so that other regions
     * need not hear of it. After a journal, the {@link #cause} is {@link Cause#REGION} instead.
     */
    public boolean isLoad() {
        return isLoad;
    }

    /**
     * Returns whether losing this change looks like an eviction: it stores a {@linkplain KeyClass#CACHE_ENTRY cache
     * entry} under an absent key, or extends a cache entry's TTL. The change that removed the key's previous value must
     * not be lost with it, or that value would return.
     */
    public boolean isFill() {
        return isFill;
    }

    /** Makes a load count as any other change. The first sink may call this, before the journal gets the change. */
    public void countLoad() {
        isLoad = false;
        trailer = 0;
    }

    public int db() {
        return db;
    }

    /** Returns the key's hash slot. */
    public int slot() {
        return Hasher.slot(hash);
    }

    /** Returns the key's hash in the process that made the change. Other processes have other seeds. */
    public long hash() {
        return hash;
    }

    public long key() {
        return key;
    }

    public int keyLength() {
        return keyLength;
    }

    public byte[] keyToArray() {
        return Memory.toArray(key, keyLength);
    }

    public int type() {
        return type;
    }

    public int encoding() {
        return encoding;
    }

    /** Returns the address of the value or of the other bytes that {@link #effect} describes. */
    public long value() {
        return value;
    }

    public int valueLength() {
        return valueLength;
    }

    public byte[] valueToArray() {
        return Memory.toArray(value, valueLength);
    }

    /** Returns the expiry time in Unix milliseconds, or {@link Record#NEVER}. */
    public long expireAtMs() {
        return expireAtMs;
    }

    /** Returns the address of the {@link Extension} that {@code SET} and {@code EXTEND} give the key, or 0 for none. */
    public long extension() {
        return extension;
    }

    /** Returns the number of an invalidation ({@link Invalidations}) or a note. */
    public long number() {
        return number;
    }

    /** Returns whether the value begins with the number of the change's type, as an opaque value must. */
    public boolean beginsWithItsType() {
        return valueLength > 0 && (Memory.getUnsignedByte(value) & ~OpaqueBytes.INCOMPLETE) == type;
    }

    /** Returns the offset at which {@code SET_RANGE} wrote, or the second database of {@code SWAP}. */
    public int offset() {
        return offset;
    }

    /** Returns the trailer for the record if a SET's value is a compressed value, or else 0. */
    long trailer() {
        return trailer;
    }

    /** Declares a SET's value compressed. Only the loader of a base snapshot does that. */
    public Change trailer(long ofRecord) {
        trailer = ofRecord;
        return this;
    }
}
