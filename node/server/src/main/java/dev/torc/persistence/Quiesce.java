package dev.torc.persistence;

import java.util.concurrent.Semaphore;

/**
 * One thread's right to stop commands on all event loops: all of them for a reload, those that write for the last
 * snapshot. A loop that waits for the others cannot end its own turn, so two such loops would wait for each other. The
 * second one is turned away.
 *
 * <p><b>Threads.</b> Any; mostly an event loop. The holder may take every lock of this package. A thread that waits for
 * the right holds none.
 */
final class Quiesce {
    private final DiskPersistence.Barrier loopsBarrier;
    private final Semaphore right = new Semaphore(1);

    Quiesce(DiskPersistence.Barrier loopsBarrier) {
        this.loopsBarrier = loopsBarrier;
    }

    /** Takes the right; returns false if another thread has it. */
    boolean begin() {
        return right.tryAcquire();
    }

    /** Takes the right after waiting for its holder: for ever if the server ends meanwhile. Not on an event loop. */
    void beginInTurn() {
        right.acquireUninterruptibly();
    }

    /** Waits until the commands have ended that run now. Before, the caller has others refused or held. */
    void awaitLoops() {
        loopsBarrier.await();
    }

    void end() {
        right.release();
    }
}
