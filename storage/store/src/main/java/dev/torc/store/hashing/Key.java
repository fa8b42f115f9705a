package dev.torc.store.hashing;

import dev.torc.memory.Memory;

/**
 * A key as a command names it: bytes outside the Java heap, and their hash. The same object is reused for many keys.
 */
public final class Key {
    private long address;
    private int length;
    private long hash;
    private long hintedSlot;
    private long hintStamp;

    /** Points this object at a key and computes its hash. The key's bytes must not change while the object is used. */
    public Key set(long address, int length, Hasher hasher) {
        return set(address, length, hasher.hash(address, length));
    }

    /**
     * Points this object at a key whose hash is already known. The key's bytes must not change while the object is
     * used.
     */
    public Key set(long address, int length, long hash) {
        this.address = address;
        this.length = length;
        this.hash = hash;
        return this;
    }

    /**
     * Says in which slot of an index a look-up may find the key. The look-up checks that, so a hint that is old or was
     * meant for another key only costs time.
     *
     * @param slot the slot's address, or 0
     * @param stamp tells which index had the slot, and when
     */
    public void hint(long slot, long stamp) {
        hintedSlot = slot;
        hintStamp = stamp;
    }

    /** Returns the slot of the last {@link #hint} if it had this stamp, else 0. */
    public long hintedSlot(long stamp) {
        return stamp == hintStamp ? hintedSlot : 0;
    }

    public long address() {
        return address;
    }

    public int length() {
        return length;
    }

    /** Returns a copy of the key's bytes. */
    public byte[] toArray() {
        return Memory.toArray(address, length);
    }

    /** Returns the key's hash, whose top bits are the slot (see {@link Hasher}). */
    public long hash() {
        return hash;
    }

    /** Returns the hash slot, 0 to 16383. */
    public int slot() {
        return Hasher.slot(hash);
    }
}
