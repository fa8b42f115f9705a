package dev.torc.topology.simulation;

import dev.torc.topology.Clocks;
import dev.torc.topology.EventQueue;
import dev.torc.topology.ModelCoordinationClient;
import dev.torc.topology.Timing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/**
 * A process with its own clocks and two threads: one decides, one serves. Each thread can be stopped, and both stop
 * with the process. Their work waits meanwhile.
 */
abstract class SimulatedProcess implements Clocks {
    final class Worker implements Executor {
        private final Deque<Runnable> waiting = new ArrayDeque<>();
        private boolean stalled;

        @Override
        public void execute(Runnable action) {
            if (stalled) {
                waiting.add(action);
            } else if (running) {
                action.run();
            }
        }

        void stall() {
            stalled = true;
        }

        void resume() {
            stalled = false;
            while (!stalled && !waiting.isEmpty()) {
                execute(waiting.poll());
            }
        }

        boolean isStalled() {
            return stalled;
        }
    }

    final World world;
    final String name;
    final Worker decisions = new Worker();
    final Worker service = new Worker();
    final ModelCoordinationClient coordination;

    private final EventQueue events;
    private double rate;
    private final long bornNanos;

    /**
     * Whether the process has a boot-time clock, which counts sleep and cannot be set. Otherwise it uses the wall clock
     * for that.
     */
    private final boolean hasSleeplessClock;

    private boolean running = true;
    private long offsetNanos = 1_000_000_000L;
    private long suspendedNanos;
    private long wallJumpMillis;
    private long jumpedNanos;

    SimulatedProcess(World world, String name) {
        this.world = world;
        this.name = name;
        this.events = world.events;
        this.bornNanos = events.now();
        this.rate = 0.95 + 0.1 * world.random.nextDouble();
        this.hasSleeplessClock = world.random.nextBoolean();
        this.coordination = world.coordination.connect(decisions);
    }

    /** Repeats an action on the deciding thread. After a stop, missed runs are not made up for. */
    void every(long periodNanos, Runnable action) {
        events.after(periodNanos, () -> {
            if (running) {
                decisions.execute(() -> {
                    action.run();
                    every(periodNanos, action);
                });
            }
        });
    }

    void startTicking(Runnable tick) {
        events.after(world.random.nextLong(Timing.TICK_NANOS), () -> decisions.execute(tick));
        every(Timing.TICK_NANOS, tick);
    }

    boolean isRunning() {
        return running;
    }

    boolean isStopped() {
        return service.isStalled();
    }

    /** Stops the process like SIGSTOP. */
    void stop() {
        decisions.stall();
        service.stall();
    }

    /** Lets the process continue like SIGCONT. */
    void resume() {
        if (running) {
            service.resume();
            decisions.resume();
        }
    }

    /** Lets the machine sleep. Its monotonic clock does not count this time. */
    void sleptFor(long nanos) {
        suspendedNanos += nanos;
    }

    /** Makes the monotonic clock wrong by more than the rules tolerate. */
    void hurry(double factor) {
        rate *= factor;
    }

    /** Sets how fast the monotonic clock runs from now on. */
    void drift(double nextRate) {
        long before = nanos();
        rate = nextRate;
        offsetNanos += before - nanos();
    }

    void jumpWallClock(long millis) {
        if (!hasSleeplessClock) {
            wallJumpMillis += millis;
            jumpedNanos = events.now();
        }
    }

    /** Returns whether the clock has jumped within the time of a lease. */
    boolean hasJumpedLately() {
        return jumpedNanos != 0 && events.now() - jumpedNanos < world.timing.takeoverNanos();
    }

    /** Ends the process like SIGKILL. */
    void kill() {
        running = false;
        world.coordination.forget(coordination);
    }

    @Override
    public long nanos() {
        return offsetNanos + (long) ((events.now() - bornNanos - suspendedNanos) * rate);
    }

    @Override
    public long wallMillis() {
        return 1_700_000_000_000L + wallJumpMillis + events.now() / 1_000_000;
    }

    @Override
    public String toString() {
        return name;
    }
}
