package dev.torc.server.session;

import dev.torc.memory.Heap;
import dev.torc.memory.Loans;
import dev.torc.memory.Memory;
import dev.torc.memory.Offers;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.Requests;
import dev.torc.store.Record;
import org.jspecify.annotations.Nullable;

/**
 * Receives a large argument directly into its final location: a chunk with room for a record's header and key in front.
 * If the command stores it as a string under its first key, the store adopts the chunk ({@link Offers}). Other commands
 * see an ordinary argument.
 *
 * <p>The request holds an empty placeholder, so the parser is unaware of this.
 */
final class IncomingValue {
    /** Most bytes of a request before its value. */
    private static final int HEAD_BYTES_MAX = 4 << 10;

    /** Room for the rest of the request: its head, and what a read brings behind the value in the chunk's last page. */
    static final int REQUEST_BYTES = HEAD_BYTES_MAX + (4 << 10);

    private static final int KEY = 1;

    private final NetworkMemory memory;
    private final long chunk;
    private final long capacity;
    private final long address;
    private final int length;
    private final int argument;
    private int received;

    private IncomingValue(NetworkMemory memory, long chunk, long offset, PartialRequest partial) {
        this.memory = memory;
        this.chunk = chunk;
        this.address = chunk + offset;
        this.length = partial.arrivingLength();
        this.capacity = Heap.roundUp(offset + length);
        this.argument = partial.arrivingArgument();
    }

    /** Whether the argument that a request ends in after so many bytes may be a large value, and is incomplete. */
    static boolean isArriving(PartialRequest partial, int bytes) {
        return partial.arrivingLength() >= Loans.BYTES_MIN
                && partial.arrivingArgument() > KEY
                && partial.position() <= HEAD_BYTES_MAX
                && bytes - partial.position() < partial.arrivingLength();
    }

    /** Begins with the part of a value that {@link #isArriving}. Returns null if the budget has no room for it. */
    static @Nullable IncomingValue begin(NetworkMemory memory, PartialRequest partial, long request, int bytes) {
        long offset = Record.valueOffset(partial.lengthOf(request, KEY), partial.arrivingLength());
        long chunk = memory.offer(offset + partial.arrivingLength());
        if (chunk == 0) {
            return null;
        }
        IncomingValue value = new IncomingValue(memory, chunk, offset, partial);
        value.received = bytes - partial.position();
        Memory.copy(request + partial.position(), value.address, value.received);
        return value;
    }

    boolean isComplete() {
        return received == length;
    }

    long readAddress() {
        return address + received;
    }

    /** Returns the room up to the chunk's end. So the request's end mostly comes with the value's last read. */
    int readCapacity() {
        return (int) (chunk + capacity - readAddress());
    }

    /** Counts a read. Copies its bytes behind the value to {@code rest}, and returns how many they are. */
    int received(int bytes, long rest) {
        int ofValue = Math.min(bytes, length - received);
        received += ofValue;
        Memory.copy(readAddress(), rest, bytes - ofValue);
        return bytes - ofValue;
    }

    int receivedBytes() {
        return received;
    }

    long capacity() {
        return capacity;
    }

    /** Puts the complete value into its request, which is the first that was parsed. */
    void putInto(Requests requests) {
        requests.fillIn(argument, address, length);
    }

    void close() {
        memory.endOffer(chunk);
    }
}
