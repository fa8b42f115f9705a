package dev.torc.store.lock;

import dev.torc.memory.CheckedMode;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A spin lock for sections of some hundred nanoseconds with little contention. Taking it costs one compare-and-set, and
 * releasing it one release store. A waiting thread spins, then yields, then sleeps in steps of 20 µs, because the
 * holder may have lost its processor.
 *
 * <p>The lock is reentrant only for a thread that has called {@link #keep}. A transaction needs that, as its commands
 * take locks themselves.
 */
public abstract class PartitionLock extends LockPadding {
    private static final VarHandle HELD;
    private static final int SPINS = 200;
    private static final int YIELDS = 20;
    private static final long NAP_NS = 20_000;

    static {
        try {
            HELD = MethodHandles.lookup().findVarHandle(PartitionLock.class, "held", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static final int NAPS_FOR_OTHERS = 10;

    /**
     * Number of naps after which a wait is long. The thread asks {@link #longWait} again after each further such
     * number.
     */
    private static final int NAPS_A_QUESTION = 50;

    @SuppressWarnings("unused") // accessed through HELD
    private int held;

    /** The thread that may take the lock again, or null. Other threads may see an old value, which is harmless. */
    private @Nullable Thread keeper;

    /** Number of additional locks that {@link #keeper} holds. */
    private long again;

    /** The thread that holds the lock. Only the {@link CheckedMode} sets it. */
    private @Nullable Thread holder;

    /** Whether a thread sleeps because the lock is taken. */
    private volatile boolean wanted;

    /** Returns the object that is told of long waits. */
    protected LongWait longWait() {
        return LongWait.NOBODY;
    }

    /** Called by a thread that has got the lock after waiting for it. */
    protected void waited() {}

    /** Takes the lock and waits for it if necessary. */
    public final void lock() {
        if (!HELD.compareAndSet(this, 0, 1)) {
            await();
        }
        if (CheckedMode.ON) {
            holder = Thread.currentThread();
        }
    }

    /** Takes the lock if it is free, and returns whether it was. */
    public final boolean tryLock() {
        boolean taken = HELD.compareAndSet(this, 0, 1);
        if (CheckedMode.ON && taken) {
            holder = Thread.currentThread();
        }
        return taken;
    }

    /** Makes the calling thread the holder. Another thread has taken the lock, and waits until this one is done. */
    public final void takeOver() {
        if (CheckedMode.ON) {
            holder = Thread.currentThread();
        }
    }

    /** Asserts that the calling thread holds the lock. Only for the {@link CheckedMode}. */
    @SuppressWarnings("ReferenceEquality") // threads have no other equality
    public final void assertHeld() {
        if (holder != Thread.currentThread()) {
            throw new AssertionError(Thread.currentThread().getName() + " uses a key without its partition's lock");
        }
    }

    public final void unlock() {
        if (again != 0) {
            again--;
        } else {
            if (CheckedMode.ON) {
                if (keeper != null) {
                    throw new AssertionError("a lock is released in the middle of a transaction or script");
                }
                holder = null;
            }
            HELD.setRelease(this, 0);
        }
    }

    /** Runs an action under the lock. Not for the request path, where the lambda would be allocated. */
    public final void runLocked(Runnable action) {
        lock();
        try {
            action.run();
        } finally {
            unlock();
        }
    }

    /** Like {@link #runLocked}, with a result. */
    public final <T extends @Nullable Object> T callLocked(Supplier<T> action) {
        lock();
        try {
            return action.get();
        } finally {
            unlock();
        }
    }

    /** Allows the calling thread, which holds the lock, to take it again. {@code false} ends that. */
    public final void keep(boolean on) {
        keeper = on ? Thread.currentThread() : null;
    }

    /**
     * Releases the lock for a moment if another thread has waited long. That thread sleeps, so it would rarely find the
     * lock free between two steps of a long walk.
     */
    public final void letOthersIn() {
        if (wanted && keeper == null) {
            wanted = false;
            unlock();
            // The first nap lets the sleeping thread wake up. A thread that still does not get the lock sets the flag
            // again.
            for (int i = 0; i == 0 || wanted && i < NAPS_FOR_OTHERS; i++) {
                LockSupport.parkNanos(2 * NAP_NS);
            }
            lock();
        }
    }

    @SuppressWarnings({"ThreadPriorityCheck", "ReferenceEquality"
    }) // yielding is right here: the holder may have lost its processor
    private void await() {
        if (keeper == Thread.currentThread()) {
            again++;
            return;
        }
        boolean told = false;
        for (int i = 0; ; i++) {
            if ((int) HELD.getOpaque(this) == 0 && HELD.compareAndSet(this, 0, 1)) {
                waited();
                if (told) {
                    longWait().ends();
                }
                return;
            }
            if (i < SPINS) {
                Thread.onSpinWait();
            } else if (i < SPINS + YIELDS) {
                Thread.yield();
            } else {
                wanted = true;
                LockSupport.parkNanos(NAP_NS);
                if (!told && i % NAPS_A_QUESTION == 0) {
                    told = longWait().begins();
                }
            }
        }
    }
}
