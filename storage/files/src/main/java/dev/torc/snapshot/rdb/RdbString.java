package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.Scratch;

/**
 * A string as it stands in a reader's window: plain, an integer, or compressed. The reader reuses this object for each
 * item. It is valid until the next item or window.
 */
public final class RdbString {
    private enum Form {
        PLAIN,
        INTEGER,
        COMPRESSED
    }

    private Form form = Form.PLAIN;
    private long address;
    private int stored;
    private int length;
    private int integer;
    private long offset;

    RdbString() {}

    void plain(long at, int bytes) {
        form = Form.PLAIN;
        address = at;
        stored = bytes;
        length = bytes;
    }

    void integer(int value) {
        form = Form.INTEGER;
        integer = value;
        int digits = value < 0 ? 2 : 1;
        for (int rest = value / 10; rest != 0; rest /= 10) {
            digits++;
        }
        length = digits;
    }

    void compressed(long at, int bytes, int size, long inputOffset) {
        form = Form.COMPRESSED;
        address = at;
        stored = bytes;
        length = size;
        offset = inputOffset;
    }

    /** Returns the length of the decoded string in bytes. */
    public int length() {
        return length;
    }

    /** Returns whether {@link #address} points to the string's bytes as they are. */
    public boolean isPlain() {
        return form == Form.PLAIN;
    }

    /** Returns the address of a plain string's bytes. */
    public long address() {
        return address;
    }

    /** Returns the address of the decoded string, which lies in {@code spare} unless it is plain. */
    public long decoded(Scratch spare) {
        if (isPlain()) {
            return address;
        }
        long copy = spare.room(length);
        copyTo(copy);
        return copy;
    }

    /** Copies the decoded string to the heap. */
    public byte[] toArray() {
        if (isPlain()) {
            return Memory.toArray(address, length);
        }
        try (NativeBuffer buffer = NativeBuffer.confined(length)) {
            long copy = buffer.address();
            copyTo(copy);
            return Memory.toArray(copy, length);
        }
    }

    /**
     * Writes the decoded string to an address that has room for {@link #length} bytes.
     *
     * @throws RdbFormatException if the compressed bytes do not decompress to this length
     */
    public void copyTo(long to) {
        switch (form) {
            case PLAIN -> Memory.copy(address, to, length);
            case INTEGER -> {
                // Negative numbers are used for all, as the smallest integer has no positive counterpart.
                int rest = integer < 0 ? integer : -integer;
                for (int i = length - 1; i >= (integer < 0 ? 1 : 0); i--) {
                    Memory.putByte(to + i, '0' - rest % 10);
                    rest /= 10;
                }
                if (integer < 0) {
                    Memory.putByte(to, '-');
                }
            }
            case COMPRESSED -> {
                if (!Lzf.decompress(address, stored, to, length)) {
                    throw new RdbFormatException("damaged compressed string of " + length + " bytes", offset);
                }
            }
        }
    }
}
