package dev.torc.values.stream;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.values.Strings;
import dev.torc.values.Varints;
import org.jspecify.annotations.Nullable;

/** Memory in which the name or value of a row is assembled. */
final class RowBytes implements AutoCloseable {
    /** Size in bytes that suffices for the names of all rows, except those with a group's or consumer's name. */
    private static final int SMALL = 64;

    private final @Nullable PageHeap pages;
    private final NativeBuffer small = NativeBuffer.automatic(SMALL);
    private long address = small.address();
    private long capacity = SMALL;
    private long end = address;

    /** @param pages source of memory for long names and values; null if there are none */
    RowBytes(@Nullable PageHeap pages) {
        this.pages = pages;
    }

    /** Removes all bytes. If the memory is larger than a page, it is freed. */
    RowBytes begin() {
        if (capacity > PageHeap.PAGE_SIZE) {
            close();
        }
        end = address;
        return this;
    }

    /** Starts a name with the byte that names the row's kind. */
    RowBytes begin(int kind) {
        return begin().aByte(kind);
    }

    long address() {
        return address;
    }

    int length() {
        return Math.toIntExact(end - address);
    }

    RowBytes aByte(int value) {
        reserve(1);
        Memory.putByte(end++, value);
        return this;
    }

    RowBytes number(long value) {
        reserve(Numbers.BYTES_MAX);
        end = Numbers.put(end, value);
        return this;
    }

    RowBytes id(StreamId id) {
        return number(id.ms()).number(id.seq());
    }

    /** Appends a number in 8 bytes, so that any other number fits in its place later. */
    RowBytes word(long value) {
        reserve(Long.BYTES);
        Memory.putLong(end, value);
        end += Long.BYTES;
        return this;
    }

    /** Appends a number as a varint. */
    RowBytes count(int value) {
        reserve(5);
        end = Varints.put(end, value);
        return this;
    }

    /** Appends bytes without their length. */
    RowBytes rest(long from, int length) {
        reserve(length);
        Memory.copy(from, end, length);
        end += length;
        return this;
    }

    /** Appends the length of a string and its bytes. */
    RowBytes string(long from, int length) {
        reserve(5L + length);
        end = Varints.put(end, length);
        return rest(from, length);
    }

    /** Appends a string as {@link Strings} stores it, which is shorter for integers. */
    RowBytes value(long from, int length) {
        reserve(9L + length);
        end = Strings.putString(end, from, length);
        return this;
    }

    private void reserve(long bytes) {
        long used = end - address;
        if (used + bytes > capacity) {
            if (pages == null) {
                throw new IllegalStateException("a stream that is only to be read");
            }
            long larger = (long) PageHeap.pages((used + bytes) * 3 / 2) * PageHeap.PAGE_SIZE;
            long to = pages.allocateBytes(larger);
            Memory.copy(address, to, used);
            close();
            address = to;
            capacity = larger;
            end = to + used;
        }
    }

    @Override
    public void close() {
        if (capacity > SMALL && pages != null) {
            pages.free(address, PageHeap.pages(capacity));
        }
        capacity = SMALL;
        address = small.address();
        end = address;
    }
}
