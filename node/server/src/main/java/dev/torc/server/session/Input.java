package dev.torc.server.session;

import dev.torc.memory.Memory;
import dev.torc.protocol.request.PartialRequest;
import dev.torc.protocol.request.Requests;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a connection that have come and are not executed. Usually there are none, and a read goes into the
 * loop's buffer. What a turn leaves over, a request half in or requests beyond its budget, moves into a buffer of the
 * connection's own. Further bytes are then read behind it. A large value is read into memory that the store can keep
 * ({@link IncomingValue}).
 */
final class Input {
    private static final int OWN_BUFFER_MIN = 4 << 10;

    /** How many times the bytes that have come a buffer may hold: an announced length is believed only that far. */
    private static final int TRUST = 16;

    /** Room behind a large argument for the options that may follow it. */
    private static final int OPTION_BYTES = 256;

    final PartialRequest partial = new PartialRequest();

    /** Bytes from the buffer's start that the parser needs to continue. */
    long needed;

    private final Session session;
    private final LoopContext context;

    /** The connection's own buffer; 0 if there is none, and the loop's buffer is used. */
    private long own;

    private int ownCapacity;

    /** Bytes in the own buffer that are not executed. */
    private int waiting;

    /** The large value of the first request in the own buffer, or null. */
    private @Nullable IncomingValue value;

    /** Where in its request {@link #value} belongs. */
    private int valuePosition;

    /** Bytes in the loop's buffer while they are being executed. */
    private int executing;

    /** Bytes of the incomplete request that are already parsed. */
    private int understood;

    /** Whether the last request that a read left over was longer than an ordinary read, and fits a large one. */
    private boolean sendsLargeValues;

    Input(Session session, LoopContext context) {
        this.session = session;
        this.context = context;
    }

    /** Whether no bytes wait, so that the next read goes into the loop's buffer. */
    boolean isEmpty() {
        return own == 0;
    }

    /** Returns where the waiting bytes begin. */
    long address() {
        return own;
    }

    int waiting() {
        return waiting;
    }

    /** Whether the parser can continue with the waiting bytes. */
    boolean isEnough() {
        return waiting >= needed;
    }

    /** Whether so many bytes are all that this turn has to execute. */
    boolean isAll(int bytes) {
        return bytes == waiting + executing;
    }

    long readAddress() {
        if (own == 0) {
            return context.readBuffer.address();
        }
        return value != null && !value.isComplete() ? value.readAddress() : own + waiting;
    }

    /** Returns the room for the next read. Makes room if the own buffer is full. */
    int readCapacity() {
        if (own == 0) {
            return sendsLargeValues ? LoopContext.LARGE_READ_BYTES : LoopContext.READ_BYTES;
        }
        if (waiting == ownCapacity && !setValueApart(own, waiting)) {
            growOwn();
        }
        return value != null && !value.isComplete() ? value.readCapacity() : ownCapacity - waiting;
    }

    /** Notes that so many bytes in the loop's buffer are about to be executed. */
    void beginRead(int bytes) {
        executing = bytes;
    }

    /** Moves what follows the executed bytes from the loop's buffer to the connection's own. */
    void endRead(int done) {
        int left = executing - done;
        executing = 0;
        understood = partial.position();
        if (left > 0 && !session.broken && !session.client.closeAfterReply()) {
            keep(context.readBuffer.address() + done, left);
            widenIfHeld();
        }
    }

    private void keep(long from, int length) {
        sendsLargeValues =
                !session.moreToRun && needed > LoopContext.READ_BYTES && needed <= LoopContext.LARGE_READ_BYTES;
        if (setValueApart(from, length)) {
            return;
        }
        long capacity = Math.max(length, roomFor(length));
        own = context.memory.acquire((int) Math.max(capacity, OWN_BUFFER_MIN));
        if (own == 0) {
            session.breakOffRequest("network memory is used up");
            return;
        }
        ownCapacity = context.memory.capacity(own);
        Memory.copy(from, own, length);
        waiting = length;
    }

    /** Counts bytes that were read behind the waiting ones. */
    void received(int bytes) {
        waiting += value != null && !value.isComplete() ? value.received(bytes, own + waiting) : bytes;
    }

    /** Gives the first of the parsed requests its large value, if that was read apart. */
    void putValueInto(Requests requests) {
        if (value != null) {
            value.putInto(requests);
        }
    }

    /** Forgets so many of the waiting bytes, which were executed. */
    void drop(int done) {
        waiting -= done;
        understood = partial.position();
        if (waiting == 0) {
            release();
        } else if (done > 0) {
            releaseValue();
            Memory.copy(own + done, own, waiting);
            widenIfHeld();
        }
    }

    /** Each read of a pipeline then costs a wait for the disk or the replicas, so it should take many requests. */
    private void widenIfHeld() {
        if (session.holdsReplies()
                && own != 0
                && value == null
                && ownCapacity < LoopContext.READ_BYTES
                && !context.budget.isTight()) {
            long wider = context.memory.acquire(LoopContext.READ_BYTES);
            if (wider != 0) {
                moveTo(wider);
            }
        }
    }

    /**
     * Returns the size of a buffer for a request of which so many bytes have come. The sizes are counted down from what
     * the request needs, so that the last step is the largest and few bytes are copied.
     */
    private long roomFor(int bytes) {
        int trust = context.budget.isTight() ? 2 : TRUST;
        long room = needed + OPTION_BYTES;
        while (room > (long) trust * bytes) {
            room = Math.ceilDiv(room, trust);
        }
        return room;
    }

    /**
     * Moves an incomplete request to a new own buffer, and its large value to a chunk of its own. Returns false if it
     * has no such value, or too little of it has come to believe its length.
     */
    private boolean setValueApart(long request, int bytes) {
        if (value != null
                || session.moreToRun
                || !IncomingValue.isArriving(partial, bytes)
                || roomFor(bytes) < needed) {
            return false;
        }
        long rest = context.memory.acquire(IncomingValue.REQUEST_BYTES);
        if (rest == 0) {
            return false;
        }
        IncomingValue apart = IncomingValue.begin(context.memory, partial, request, bytes);
        if (apart == null) {
            context.memory.release(rest);
            return false;
        }
        Memory.copy(request, rest, partial.position());
        partial.leaveOut(rest);
        release();
        own = rest;
        ownCapacity = context.memory.capacity(rest);
        value = apart;
        valuePosition = partial.position();
        understood = valuePosition;
        waiting = valuePosition;
        needed = valuePosition + 2L; // the line end behind the value
        return true;
    }

    private void growOwn() {
        // The parser knows only the next argument's end. Without a least step, a long MSET would be copied for each.
        long wanted = Math.max(roomFor(waiting), ownCapacity + Math.max(ownCapacity / 4L, OWN_BUFFER_MIN));
        long wider = wanted > Integer.MAX_VALUE - 64 ? 0 : context.memory.acquire((int) wanted);
        if (wider == 0) {
            session.breakOffRequest("there is no room for its request, " + wanted + " bytes of it");
            waiting = 0; // room for the transport, which will not read again
            return;
        }
        moveTo(wider);
    }

    private void moveTo(long wider) {
        Memory.copy(own, wider, waiting);
        context.memory.release(own);
        own = wider;
        ownCapacity = context.memory.capacity(wider);
    }

    /** Returns the bytes of the incomplete argument, which is what Redis calls its query buffer. */
    long argumentBytes() {
        return Math.min(waiting, needed) - partial.position() + unparsedValueBytes();
    }

    /** Returns the bytes that the parser has not passed. Any thread may call it. */
    long unparsedBytes() {
        return Math.max(0, (long) waiting + executing - understood + unparsedValueBytes());
    }

    private int unparsedValueBytes() {
        IncomingValue apart = value;
        return apart != null && understood <= valuePosition ? apart.receivedBytes() : 0;
    }

    /** Returns the memory of the own buffer and of a large value. Any thread may call it. */
    long capacity() {
        IncomingValue apart = value;
        return ownCapacity + (apart == null ? 0 : apart.capacity());
    }

    /** Frees the own buffer, with all bytes that wait. */
    void release() {
        if (own != 0) {
            context.memory.release(own);
            own = 0;
            ownCapacity = 0;
            waiting = 0;
            releaseValue();
        }
    }

    private void releaseValue() {
        if (value != null) {
            value.close();
            value = null;
        }
    }
}
