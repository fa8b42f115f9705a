package dev.torc.snapshot.rdb;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.values.Bytes;

/**
 * Writes Redis's listpacks: a head of 6 bytes (total size, number of elements), the elements, and {@code FF}. Integers
 * are encoded as integers. Each element ends with its own length, so that a reader can go backwards. Source: Redis's
 * listpack.c.
 */
final class ListpackWriter {
    static final int HEADER = 6;
    private static final int COUNT_UNKNOWN = 0xFFFF;

    private final MemoryRange target = new MemoryRange();
    private long start;
    private long at;
    private int count;

    /** Begins a listpack in a buffer. It needs room for the elements' own bytes, 11 more for each element, and 7. */
    ListpackWriter to(NativeBuffer buffer) {
        target.set(buffer);
        start = buffer.address();
        at = start + HEADER;
        count = 0;
        return this;
    }

    void string(long address, int length) {
        if (Bytes.isInteger(address, length)) {
            integer(Bytes.integer(address, length));
            return;
        }
        long element = at;
        if (length < 1 << 6) {
            target.putByte(at++, 0x80 | length);
        } else if (length < 1 << 12) {
            target.putByte(at++, 0xE0 | length >>> 8);
            target.putByte(at++, length);
        } else {
            target.putByte(at, 0xF0);
            target.putInt(at + 1, length);
            at += 5;
        }
        target.copy(address, at, length);
        at += length;
        end(element);
    }

    void integer(long value) {
        long element = at;
        if (value >= 0 && value < 128) {
            target.putByte(at++, (int) value);
        } else if (value >= -4096 && value < 4096) {
            target.putByte(at++, 0xC0 | (int) (value >>> 8) & 0x1F);
            target.putByte(at++, (int) value);
        } else {
            int bytes = value == (short) value ? 2 : value == value << 40 >> 40 ? 3 : value == (int) value ? 4 : 8;
            target.putByte(at++, bytes == 8 ? 0xF4 : 0xF1 + bytes - 2);
            for (int i = 0; i < bytes; i++) {
                target.putByte(at++, (int) (value >>> 8 * i));
            }
        }
        end(element);
    }

    /** Ends an element with its length, seven bits a byte, in an order that can be read backwards. */
    private void end(long element) {
        int length = (int) (at - element);
        int bytes = length <= 127 ? 1 : length < 16383 ? 2 : length < 2097151 ? 3 : length < 268435455 ? 4 : 5;
        for (int i = bytes - 1; i >= 0; i--) {
            target.putByte(at++, length >>> 7 * i & 0x7F | (i == bytes - 1 ? 0 : 0x80));
        }
        count++;
    }

    /** Ends the listpack and returns its size in bytes. */
    int finish() {
        target.putByte(at++, 0xFF);
        int length = (int) (at - start);
        target.putInt(start, length);
        target.putShort(start + 4, Math.min(count, COUNT_UNKNOWN));
        return length;
    }
}
