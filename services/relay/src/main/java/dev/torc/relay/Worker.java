package dev.torc.relay;

import dev.torc.transport.thread.Joining;
import java.io.IOException;
import org.apache.kafka.common.errors.InterruptException;

/** A part of the relay with a thread of its own, which works until the part is closed. */
abstract class Worker implements AutoCloseable {
    private final Thread thread;
    private volatile boolean closing;

    Worker(Thread.Builder builder) {
        thread = builder.unstarted(() -> {
            try {
                run();
            } catch (InterruptException e) {
                if (!closing) { // Kafka's clients throw this when close() interrupts them
                    throw e;
                }
            }
        });
    }

    /** Returns the time of a clock that never goes back. */
    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    final void start() {
        thread.start();
    }

    /** Works until {@link #isClosing}. */
    abstract void run();

    final boolean isClosing() {
        return closing;
    }

    /** @throws IOException if the thread has ended although this part was not closed */
    final void checkWorking() throws IOException {
        if (thread.getState() == Thread.State.TERMINATED && !closing) {
            throw new IOException(
                    "the relay is exiting, because its part '" + thread.getName() + "' has failed. The log says why");
        }
    }

    /** Ends what the thread is waiting for. */
    void wake() {
        thread.interrupt();
    }

    /** Ends the thread and waits for it. */
    @Override
    public void close() {
        closing = true;
        wake();
        Joining.await(thread);
    }
}
