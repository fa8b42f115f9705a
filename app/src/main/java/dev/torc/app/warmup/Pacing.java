package dev.torc.app.warmup;

import java.time.Duration;

/**
 * Decides when a rehearsal may go on. It stands still while the real server loads its files or has clients to serve,
 * and keeps the process below its limit of processor time.
 */
final class Pacing implements Rehearsal.Pace {
    /** What the decision depends on. */
    interface World {
        long nanoTime();

        void sleep(Duration time) throws InterruptedException;

        /** Returns how many commands the real server has run. CONFIG RESETSTAT lowers it. */
        long commands();

        boolean isLoading();

        /** Returns the processor time of the whole process. */
        long processorNs();
    }

    static final Duration LOOK = Duration.ofMillis(50);

    /** Commands between two looks that monitoring and a cluster's managers may send to an idle server. */
    static final int IDLE_COMMANDS = 20;

    /** How long a server must have been idle before the rehearsal begins or goes on. */
    static final Duration CALM = Duration.ofMillis(500);

    /** Time after which the clients' own requests have warmed the server. */
    static final Duration SERVED = Duration.ofMinutes(1);

    private final World world;
    private final double cores;
    private long lookedNs;
    private long commands;
    private long processorNs;
    private long calmFromNs;
    private long servedNs;

    /** @param cores how many cores' time the process may use; the rehearsal keeps it to half of that */
    Pacing(World world, double cores) {
        this.world = world;
        this.cores = cores;
        calmFromNs = world.nanoTime();
        lookedNs = calmFromNs - LOOK.toNanos();
        processorNs = world.processorNs();
    }

    /** Waits until the server is idle. Returns false if clients have warmed it meanwhile. */
    @Override
    public boolean goesOn() throws InterruptedException {
        if (world.nanoTime() - lookedNs < LOOK.toNanos()) {
            return true;
        }
        stayBelowLimit();
        while (!isCalm()) {
            if (servedNs >= SERVED.toNanos()) {
                return false;
            }
            world.sleep(LOOK);
        }
        processorNs = world.processorNs();
        return true;
    }

    /** The system holds up all threads of a process that is over its limit, the event loops too. */
    private void stayBelowLimit() throws InterruptedException {
        long dueNs = lookedNs + (long) ((world.processorNs() - processorNs) * 2 / cores);
        while (dueNs - world.nanoTime() > 0) {
            world.sleep(Duration.ofNanos(dueNs - world.nanoTime()));
        }
    }

    private boolean isCalm() {
        long nowNs = world.nanoTime();
        long elapsedNs = nowNs - lookedNs;
        long more = world.commands() - commands;
        commands += more;
        lookedNs = nowNs;
        if (more > IDLE_COMMANDS * Math.max(1, elapsedNs / LOOK.toNanos())) {
            servedNs += elapsedNs;
            calmFromNs = nowNs;
        } else if (world.isLoading()) {
            calmFromNs = nowNs;
        }
        return nowNs - calmFromNs >= CALM.toNanos();
    }
}
