package dev.torc.store;

import dev.torc.store.lock.PartitionLock;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/** A count that only the lock guards loses no increment, whichever way a thread takes the lock. */
@JCStressTest
@Outcome(id = "4", expect = Expect.ACCEPTABLE, desc = "all increments")
@Outcome(expect = Expect.FORBIDDEN, desc = "two threads held the lock at the same time")
@State
public class PartitionLockStress {
    private static final class Lock extends PartitionLock {}

    private final Lock lock = new Lock();
    private int count;

    @Actor
    public void command() {
        lock.lock();
        count++;
        lock.unlock();
        while (!lock.tryLock()) {
            Thread.onSpinWait();
        }
        count++;
        lock.unlock();
    }

    @Actor
    public void transaction() {
        lock.lock();
        lock.keep(true);
        lock.lock();
        count++;
        lock.unlock();
        count++;
        lock.keep(false);
        lock.unlock();
    }

    @Arbiter
    public void result(I_Result result) {
        result.r1 = count;
    }
}
