package dev.torc.commands.call.client;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the heap memory of all event loops' mailboxes together. Publishers wait before the limit. Messages that cannot
 * wait, such as those about changed keys, are refused beyond it.
 */
public final class MailBudget {
    private static final long BYTES_MAX = 96L << 20;
    private static final long PUBLISHERS_WAIT_BYTES = 16L << 20;

    private final AtomicLong held = new AtomicLong();
    private volatile Runnable relieved = () -> {};
    private volatile Runnable full = () -> {};

    /** Sets a task that lets publishers continue. It must be cheap if none waits. */
    public void whenRelieved(Runnable action) {
        relieved = action;
    }

    /** Sets a task that hears of each message without room. */
    public void whenFull(Runnable action) {
        full = action;
    }

    boolean take(long bytes) {
        if (held.addAndGet(bytes) > BYTES_MAX) {
            held.addAndGet(-bytes);
            full.run();
            return false;
        }
        return true;
    }

    void give(long bytes) {
        if (held.addAndGet(-bytes) < PUBLISHERS_WAIT_BYTES) {
            relieved.run();
        }
    }

    /** Whether mailboxes are so full that publishers have to wait. */
    public boolean isBehind() {
        return held.get() >= PUBLISHERS_WAIT_BYTES;
    }
}
