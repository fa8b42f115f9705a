package dev.torc.commands.call.client;

import dev.torc.heap.SharedHeap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap memory of all event loops' mailboxes together. Publishers wait before the limit. Messages that cannot
 * wait, such as those about changed keys, are refused beyond it.
 */
public final class MailBudget {
    private static final long BYTES_MAX = 96L << 20;
    private static final long PUBLISHERS_WAIT_BYTES = 16L << 20;

    private final AtomicLong held = new AtomicLong();
    private final WaitList publishers = new WaitList();
    private volatile Runnable full = () -> {};

    /** Returns whether a client may publish now. Otherwise it is postponed until the event loops have caught up. */
    public boolean admitPublisher(Client client) {
        if (!isBehind() || client.inExec()) {
            return true;
        }
        Wait<?> wait = publishers.add(client);
        return !isBehind() && wait.takeBack();
    }

    /** Sets a task that hears of each message without room. */
    public void whenFull(Runnable action) {
        full = action;
    }

    boolean take(long bytes) {
        long total = held.addAndGet(bytes);
        if (total > BYTES_MAX || (total - bytes > PUBLISHERS_WAIT_BYTES && !SharedHeap.PROCESS.hasRoom(0, 0))) {
            held.addAndGet(-bytes);
            full.run();
            return false;
        }
        return true;
    }

    void give(long bytes) {
        if (held.addAndGet(-bytes) < PUBLISHERS_WAIT_BYTES) {
            publishers.release();
        }
    }

    /** Whether mailboxes are so full that publishers have to wait. */
    public boolean isBehind() {
        return held.get() >= PUBLISHERS_WAIT_BYTES;
    }
}
