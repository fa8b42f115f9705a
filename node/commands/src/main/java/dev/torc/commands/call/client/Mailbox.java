package dev.torc.commands.call.client;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Messages from other threads for the clients of one event loop. The loop delivers them in order, before it runs
 * commands that its clients send later. So a client that knows of a published message finds it delivered to every
 * subscriber.
 */
public final class Mailbox {
    /** A message for one or more clients of the loop. */
    public interface Letter {
        /** Delivers the message; on the loop. */
        void deliver();

        /** Closes the clients that have lost this message because there was no room. On the loop. */
        void refuse();
    }

    private static final int LETTERS_AT_ONCE = 10_000;

    /** Stands for the bytes of a message that there was no room for. */
    private static final long REFUSED = -1;

    private record Entry(Letter letter, long bytes) {}

    private final Executor loop;
    private final BooleanSupplier inLoop;
    private final MailBudget budget;
    private final ConcurrentLinkedQueue<Entry> entries = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean called = new AtomicBoolean();

    /**
     * @param loop runs tasks on the event loop
     * @param inLoop whether the calling thread is the loop's
     * @param budget shared by all loops
     */
    public Mailbox(Executor loop, BooleanSupplier inLoop, MailBudget budget) {
        this.loop = loop;
        this.inLoop = inLoop;
        this.budget = budget;
    }

    /**
     * Delivers a message: at once if the caller is on the loop, otherwise soon. From any thread.
     *
     * @param bytes of the heap that it takes until then
     */
    public void post(Letter letter, long bytes) {
        if (inLoop.getAsBoolean()) {
            letter.deliver();
            return;
        }
        entries.add(new Entry(letter, budget.take(bytes) ? bytes : REFUSED));
        callLoop();
    }

    private void callLoop() {
        if (!called.get() && called.compareAndSet(false, true)) {
            try {
                loop.execute(this::deliver);
            } catch (RejectedExecutionException e) {
                clear(); // the loop has ended, and its clients are gone
            }
        }
    }

    /** Delivers the waiting messages, at most a batch of them; on the loop. */
    public void deliverWaiting() {
        if (!entries.isEmpty()) {
            deliver();
        }
    }

    /** Delivers all messages that wait now; on the loop. */
    public void deliverAll() {
        int waiting = entries.size();
        for (int i = 0; i < waiting; i += LETTERS_AT_ONCE) {
            deliver();
        }
    }

    private void deliver() {
        called.set(false);
        for (int i = 0; i < LETTERS_AT_ONCE; i++) {
            Entry next = entries.poll();
            if (next == null) {
                return;
            } else if (next.bytes == REFUSED) {
                next.letter.refuse();
            } else {
                budget.give(next.bytes);
                next.letter.deliver();
            }
        }
        callLoop(); // lets the loop's connections have a turn first
    }

    private void clear() {
        for (Entry next = entries.poll(); next != null; next = entries.poll()) {
            budget.give(Math.max(0, next.bytes));
        }
    }
}
