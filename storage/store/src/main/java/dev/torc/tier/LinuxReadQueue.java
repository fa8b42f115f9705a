package dev.torc.tier;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/**
 * Reads by Linux's asynchronous I/O, see {@code io_submit(2)}. The end of each read signals an event descriptor.
 *
 * <p>A read by io_uring costs the same, and containers often forbid io_uring.
 */
final class LinuxReadQueue implements ReadQueue {
    /** Numbers of the system calls. The C library has no functions for them. */
    private record Calls(int setup, int destroy, int submit, int events) {}

    private static final @Nullable Calls CALLS =
            Platform.IS_X86_64 ? new Calls(206, 207, 209, 208) : Platform.IS_ARM_64 ? new Calls(0, 1, 2, 4) : null;

    private static final MemorySegment SYSCALL = NativeCall.functionIfPresent("syscall");

    // The size of struct iocb, and the offsets of its fields. Its operation stays 0, which is a read.
    private static final int REQUEST_BYTES = 64;
    private static final int NUMBER = 0;
    private static final int READ_FLAGS = 12;
    private static final int FILE = 20;
    private static final int ADDRESS = 24;
    private static final int LENGTH = 32;
    private static final int OFFSET = 40;
    private static final int FLAGS = 56;
    private static final int SIGNAL = 60;

    // The size of struct io_event, and the offset of its result. It begins with the request's number.
    private static final int EVENT_BYTES = 32;
    private static final int RESULT = 16;

    /** RWF_NOWAIT: a read fails if it would wait for a lock of the file, or for room in the drive's queue. */
    private static final int NO_WAIT = 8;

    /** IOCB_FLAG_RESFD: the end of a read signals a descriptor. */
    private static final int SIGNALS = 1;

    private final Calls calls;
    private final NativeBuffer requests = NativeBuffer.shared(DEPTH * REQUEST_BYTES, Long.BYTES);
    private final NativeBuffer events = NativeBuffer.shared(DEPTH * EVENT_BYTES, Long.BYTES);

    /** Addresses of the requests that were added. */
    private final NativeBuffer added = NativeBuffer.shared(DEPTH * Long.BYTES, Long.BYTES);

    private final long context;
    private int addedCount;

    private LinuxReadQueue(Calls calls, int file, int signal) {
        this.calls = calls;
        context = call(calls.setup, DEPTH, events.address(), 0, 0) == 0 ? Memory.getLong(events.address()) : 0;
        for (int number = 0; number < DEPTH; number++) {
            long request = request(number);
            Memory.putLong(request + NUMBER, number);
            Memory.putInt(request + READ_FLAGS, NO_WAIT);
            Memory.putInt(request + FILE, file);
            Memory.putInt(request + FLAGS, SIGNALS);
            Memory.putInt(request + SIGNAL, signal);
        }
    }

    /**
     * Returns a queue, or null if the system has none or refuses it.
     *
     * @param file descriptor of a file that is open for direct access
     */
    static @Nullable ReadQueue open(int file, int signal) {
        if (CALLS == null) {
            return null;
        }
        LinuxReadQueue queue = new LinuxReadQueue(CALLS, file, signal);
        if (queue.context == 0) {
            queue.close();
            return null;
        }
        return queue;
    }

    private long request(int number) {
        return requests.address() + (long) number * REQUEST_BYTES;
    }

    @Override
    public void add(int number, long offset, long address, int length) {
        long request = request(number);
        Memory.putLong(request + ADDRESS, address);
        Memory.putLong(request + LENGTH, length);
        Memory.putLong(request + OFFSET, offset);
        Memory.putLong(added.address() + (long) Long.BYTES * addedCount++, request);
    }

    @Override
    public void submit(Listener listener) {
        int count = addedCount;
        addedCount = 0;
        for (int done = 0; done < count; ) {
            long next = added.address() + (long) Long.BYTES * done;
            long begun = call(calls.submit, context, count - done, next, 0);
            if (begun <= 0) {
                listener.ended(Memory.getInt(Memory.getLong(next) + NUMBER), false);
            }
            done += (int) Math.max(begun, 1);
        }
    }

    @Override
    public void collect(Listener listener) {
        long count = call(calls.events, context, 0, DEPTH, events.address());
        for (int i = 0; i < count; i++) {
            long event = events.address() + (long) i * EVENT_BYTES;
            int number = Memory.getInt(event);
            listener.ended(number, Memory.getLong(event + RESULT) == Memory.getLong(request(number) + LENGTH));
        }
    }

    private static long call(int number, long a, long b, long c, long d) {
        return NativeCall.callWithoutErrno(SYSCALL, number, a, b, c, d);
    }

    @Override
    public void close() {
        if (context != 0) {
            call(calls.destroy, context, 0, 0, 0);
        }
        requests.close();
        events.close();
        added.close();
    }
}
