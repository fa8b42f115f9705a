package dev.torc.values.opaque;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.values.Varints;

/**
 * A partial update of an opaque value, which may extend it and overwrites some of its bytes. It is journaled verbatim.
 * A value shrinks only by being replaced.
 *
 * <pre>
 * 4   the value's length afterwards; new bytes are zero at first. The top bit marks a value's last piece
 * then for each range, in the order in which they are written:
 * 4   offset, from {@link OpaqueBytes#BODY}
 * v   length, varint
 * n   the bytes
 * </pre>
 */
public final class Patch implements AutoCloseable {
    private static final int FIRST_RANGE = Integer.BYTES;
    private static final int VARINT_MAX = 5;
    private static final int LAST_PIECE = Integer.MIN_VALUE;

    private final OpaqueBuffer bytes;
    private int lengthBefore;

    public Patch(PageHeap pages) {
        this.bytes = new OpaqueBuffer(pages);
    }

    /** Begins a patch that leaves a value of this length as it is. */
    public Patch begin(int valueLength) {
        bytes.clear();
        bytes.addInt(valueLength);
        lengthBefore = valueLength;
        return this;
    }

    /** Adds zero bytes to the end of the value, and returns their offset. They take no room in the patch. */
    public int grow(int zeros) {
        int offset = valueLength();
        if (zeros < 0 || zeros > OpaqueBuffer.LENGTH_MAX - offset) {
            throw new IllegalArgumentException(zeros + " more bytes for a value of " + offset);
        }
        bytes.putInt(0, offset + zeros);
        return offset;
    }

    /** Overwrites bytes of the value with a part of other bytes, which may be the value's own. */
    public void put(int offset, OpaqueBytes from, int fromOffset, int length) {
        range(offset, length);
        bytes.add(from, fromOffset, length);
    }

    public void putByte(int offset, int value) {
        range(offset, Byte.BYTES);
        bytes.addByte(value);
    }

    public void putInt(int offset, int value) {
        range(offset, Integer.BYTES);
        bytes.addInt(value);
    }

    public void putLong(int offset, long value) {
        range(offset, Long.BYTES);
        bytes.addLong(value);
    }

    private void range(int offset, int length) {
        if (!fits(offset, length, valueLength())) {
            throw new DamagedValueException(
                    length + " bytes at " + offset + " (expected: within " + valueLength() + ")");
        }
        bytes.addInt(offset);
        int size = Varints.size(length);
        Varints.put(bytes.address(bytes.extend(size), size), length);
    }

    private static boolean fits(int offset, int length, int valueLength) {
        return offset >= OpaqueBytes.BODY && length >= 0 && (long) offset + length <= valueLength;
    }

    /** Makes the patch end a value's being {@link OpaqueBytes#INCOMPLETE}. Call this last. */
    public void markAsLastPiece() {
        bytes.putInt(0, valueLength() | LAST_PIECE);
    }

    /** Returns the length that the value has with the patch. */
    public int valueLength() {
        return bytes.getInt(0) & ~LAST_PIECE;
    }

    /** Returns whether the patch neither writes nor adds a byte. */
    public boolean isEmpty() {
        return bytes.length() == FIRST_RANGE && valueLength() == lengthBefore;
    }

    public long address() {
        return bytes.address(0, bytes.length());
    }

    public int length() {
        return bytes.length();
    }

    /** Frees all memory but a page. */
    public void clear() {
        bytes.clear();
    }

    @Override
    public void close() {
        bytes.close();
    }

    /** Returns whether bytes from a file or from the network are a patch that {@link #apply} can take. */
    public static boolean isWellFormed(long patch, int length) {
        if (length < FIRST_RANGE) {
            return false;
        }
        int valueLength = valueLength(patch);
        long at = patch + FIRST_RANGE;
        long end = patch + length;
        while (at < end) {
            if (end - at <= Integer.BYTES || !endsVarint(at + Integer.BYTES, end)) {
                return false;
            }
            int bytes = Varints.get(at + Integer.BYTES);
            if (!fits(Memory.getInt(at), bytes, valueLength)) {
                return false;
            }
            at += Integer.BYTES + Varints.size(bytes) + (long) bytes;
        }
        return at == end && valueLength >= OpaqueBytes.BODY && valueLength <= OpaqueBuffer.LENGTH_MAX;
    }

    private static boolean endsVarint(long at, long end) {
        for (long next = at; next < Math.min(end, at + VARINT_MAX); next++) {
            if (Memory.getByte(next) >= 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the length that a well-formed patch gives its value. */
    public static int valueLength(long patch) {
        return Memory.getInt(patch) & ~LAST_PIECE;
    }

    /** Returns whether a well-formed patch is the last piece of a value. */
    public static boolean isLastPiece(long patch) {
        return (Memory.getInt(patch) & LAST_PIECE) != 0;
    }

    /** Writes the ranges of a well-formed patch into a value that has the patch's {@link #valueLength(long)}. */
    public static void apply(long patch, int length, long value) {
        for (long at = patch + FIRST_RANGE; at < patch + length; ) {
            int offset = Memory.getInt(at);
            int bytes = Varints.get(at + Integer.BYTES);
            at += Integer.BYTES + Varints.size(bytes);
            Memory.copy(at, value + offset, bytes);
            at += bytes;
        }
        if (isLastPiece(patch)) {
            Memory.putByte(value, Memory.getByte(value) & ~OpaqueBytes.INCOMPLETE);
        }
    }
}
