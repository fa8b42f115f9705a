package dev.torc.persistence;

import dev.torc.commands.call.environment.Persistence.Answer;
import dev.torc.commands.call.environment.Persistence.Cancelled;
import dev.torc.commands.call.environment.Persistence.Job;
import dev.torc.protocol.reply.Errors;
import dev.torc.retry.IdlePace;
import dev.torc.settings.PersistenceSettings;
import dev.torc.transport.thread.Joining;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Runs snapshots and rewrites of the journal one at a time, when a command asks for one or {@link SaveRules} says so,
 * and records how they ended.
 *
 * <p><b>Lock.</b> This object's monitor, the innermost of this package. {@link #flushed} is called with partitions
 * locked, so no other lock may be taken under it. It is not held while a snapshot is made.
 *
 * <p><b>Threads.</b> {@code torc-save} makes what is wanted in the background. Callers of {@link #saveNow} and
 * {@link #transfer} make theirs themselves.
 */
final class Saves {
    /** What is being made. */
    enum Kind {
        SNAPSHOT,
        REWRITE,
        /** A snapshot for a client. */
        TRANSFER,
        /** Nothing, because data is being loaded. */
        LOADING
    }

    private static final long TICK_MS = 100;

    private final SnapshotMaker maker;
    private final SaveRules rules;
    private final PersistenceSettings settings;
    private final LongSupplier wallMs;
    private final Logger log;
    private final Thread thread = Thread.ofPlatform().name("torc-save").unstarted(this::run);

    // all guarded by the lock

    /** What is being made, or will be once the thread begins it; null if nothing. */
    private @Nullable Kind running;

    /** Whether {@code torc-save} makes it, and not the caller. */
    private boolean inBackground;

    /** Whether {@code torc-save} has yet to begin it. */
    private boolean forThread;

    /** Whether {@link #saveLast} makes it. */
    private boolean last;

    private boolean saveScheduled;

    /** Whether the next snapshot is that after FLUSHALL, which nobody has asked for. */
    private boolean flushed;

    /** Whether the current snapshot is that after FLUSHALL, or one that FLUSHALL has ended: others come first. */
    private boolean givesWay;

    private boolean rewriteScheduled;
    private boolean stopped;

    /** Whether nothing may be made, from {@link #hold} to {@link #resume}. */
    private boolean held;

    /** How many threads wait to make something. {@code torc-save} begins nothing before them. */
    private int waiting;

    private final Record saves = new Record();
    private final Record rewrites = new Record();
    private final Record unseen = new Record();

    /** A copy of what the lock guards, for commands that write, which do not take the lock. */
    private volatile boolean lastSaveFailed;

    /**
     * Results of one kind. Callers that make something themselves hear of a failure directly, so only their successes
     * are recorded.
     */
    private static final class Record {
        long startedMs;
        long triedMs;
        long lastSeconds = -1;
        long begun;
        int failures;

        void ended(boolean good, boolean inBackground, long seconds, long nowMs) {
            if (inBackground) {
                lastSeconds = seconds;
                triedMs = nowMs;
            }
            if (good) {
                failures = 0;
            } else if (inBackground) {
                failures++;
            }
        }

        Job job(boolean running) {
            return new Job(running, startedMs, failures > 0, lastSeconds, begun);
        }
    }

    Saves(SnapshotMaker maker, SaveRules rules, PersistenceSettings settings, LongSupplier wallMs, Logger log) {
        this.maker = maker;
        this.rules = rules;
        this.settings = settings;
        this.wallMs = wallMs;
        this.log = log;
    }

    void start() {
        thread.start();
    }

    // ---- wishes

    synchronized Answer saveInBackground(boolean schedule) {
        if (running == Kind.SNAPSHOT && givesWay) {
            saveScheduled = true; // it begins as soon as that has ended
            return Answer.STARTED;
        }
        if (running == Kind.SNAPSHOT) {
            return Answer.RUNNING_ALREADY;
        }
        if (running == null) {
            flushed = false;
            begin(Kind.SNAPSHOT, true);
            return Answer.STARTED;
        }
        saveScheduled |= schedule;
        return schedule ? Answer.SCHEDULED : Answer.BUSY;
    }

    /** The snapshot after FLUSHALL is not cancelled: without it a restart would bring the old data back. */
    synchronized Cancelled cancel() {
        if (running == Kind.SNAPSHOT && inBackground && !givesWay) {
            maker.cancel();
            return Cancelled.RUNNING;
        }
        if (saveScheduled && !flushed) {
            saveScheduled = false;
            return Cancelled.SCHEDULED;
        }
        return Cancelled.NOTHING;
    }

    synchronized Answer rewrite() {
        if (running == Kind.REWRITE) {
            return Answer.RUNNING_ALREADY;
        }
        if (running == null) {
            if (!maker.canRewrite()) {
                rewrites.failures++;
                rewrites.triedMs = wallMs.getAsLong();
                return Answer.IMPOSSIBLE;
            }
            begin(Kind.REWRITE, true);
            return Answer.STARTED;
        }
        rewriteScheduled = true;
        return Answer.SCHEDULED;
    }

    /** Begins something. It counts as running even if the thread has not begun it yet. */
    private void begin(Kind kind, boolean byThread) {
        running = kind;
        inBackground = byThread;
        forThread = byThread;
        maker.announce();
        givesWay = kind == Kind.SNAPSHOT && flushed;
        if (kind == Kind.SNAPSHOT) {
            flushed = false;
            saveScheduled = false;
        } else if (kind == Kind.REWRITE) {
            rewriteScheduled = false;
        }
        Record record = record(kind);
        record.startedMs = wallMs.getAsLong();
        if (byThread) {
            record.begun++;
        }
        notifyAll();
    }

    private Record record(Kind kind) {
        return switch (kind) {
            case SNAPSHOT -> saves;
            case REWRITE -> rewrites;
            case TRANSFER, LOADING -> unseen;
        };
    }

    /**
     * Takes a snapshot on the calling thread. What is being made in the background is given up, and a rewrite is
     * repeated later.
     *
     * @param counted whether {@code rdb_saves} counts it, as Redis does for SAVE only
     */
    boolean saveNow(boolean counted) {
        synchronized (this) {
            if (held) {
                log.warn("Skipping the snapshot during a full sync");
                return false;
            }
            beginInstead(Kind.SNAPSHOT);
            if (counted) {
                saves.begun++;
            }
        }
        return make(Kind.SNAPSHOT, false);
    }

    /** Writes a base for the journal on the calling thread. What is being made in the background is given up. */
    boolean rewriteNow() {
        synchronized (this) {
            beginInstead(Kind.REWRITE);
        }
        return make(Kind.REWRITE, false);
    }

    /**
     * Takes the last snapshot when the server ends.
     *
     * @param wanted asked once the snapshot counts as running; from then on {@link #abortLast} makes it fail
     */
    boolean saveLast(BooleanSupplier wanted) {
        synchronized (this) {
            if (held) {
                log.warn("Skipping the final snapshot during a full sync; the files keep the previous data");
                return true;
            }
            beginInstead(Kind.SNAPSHOT);
            last = true;
            if (!wanted.getAsBoolean()) {
                maker.cancel();
            }
        }
        return make(Kind.SNAPSHOT, false);
    }

    /** Makes {@link #saveLast} fail soon, if it is under way. */
    synchronized void abortLast() {
        if (last) {
            maker.cancel();
        }
    }

    /**
     * Forbids snapshots and rewrites because part of the data is another server's, and gives up the current one. This
     * may last, unlike a load, so whoever wants a snapshot gets a failure.
     */
    synchronized void hold() {
        if (!held) {
            beginInstead(Kind.LOADING);
            held = true;
        }
    }

    synchronized void resume() {
        if (held) {
            held = false;
            running = null;
            notifyAll();
        }
    }

    /**
     * Forbids snapshots and rewrites until {@link #endLoading}, because they would have half of the data, and gives up
     * the current one.
     */
    synchronized void beginLoading() {
        beginInstead(Kind.LOADING);
    }

    synchronized void endLoading() {
        running = null;
        notifyAll();
    }

    private void beginInstead(Kind kind) {
        waiting++;
        rewriteScheduled |= running == Kind.REWRITE;
        while (running != null) {
            giveUp();
        }
        waiting--;
        flushed = false;
        begin(kind, false);
    }

    /** Called after all data was deleted. A snapshot in the background must not bring it back. */
    synchronized void flushed() {
        if (running == Kind.SNAPSHOT && inBackground) {
            maker.cancel();
            givesWay = true;
        }
        flushed = !settings.save.value().isEmpty();
        saveScheduled |= flushed;
        notifyAll();
    }

    /** Gives up a rewrite, and returns when nothing of it goes on. */
    synchronized void giveUpRewrite() {
        rewriteScheduled = false;
        while (running == Kind.REWRITE) {
            giveUp();
        }
    }

    /** Makes the current job fail, and waits a while for its end. */
    private void giveUp() {
        if (forThread) {
            forThread = false;
            running = null; // the thread has not begun it, and never will
        } else {
            maker.cancel();
            awaitChange();
        }
    }

    /**
     * Takes a snapshot for a client on the calling thread, after the current job. Returns false if it failed or the
     * server ends.
     */
    boolean transfer() {
        synchronized (this) {
            while (running != null && !stopped) {
                awaitChange();
            }
            if (stopped) {
                return false;
            }
            begin(Kind.TRANSFER, false);
        }
        return make(Kind.TRANSFER, true);
    }

    private void awaitChange() {
        awaitChange(TICK_MS);
    }

    @SuppressWarnings("WaitNotInLoop") // the callers loop, and look at everything again each time
    private void awaitChange(long timeoutMs) {
        try {
            wait(timeoutMs);
        } catch (InterruptedException e) {
            log.debug("interrupted while waiting for a snapshot, which continues");
        }
    }

    // ---- the thread

    private void run() {
        for (Kind next = awaitWork(); next != null; next = awaitWork()) {
            make(next, true);
        }
    }

    private synchronized @Nullable Kind awaitWork() {
        IdlePace pace = new IdlePace();
        while (!stopped) {
            if (running == null && waiting == 0) {
                if (rewriteScheduled || rules.isRewriteDue(rewrites.failures, rewrites.triedMs)) {
                    begin(Kind.REWRITE, true);
                } else if (saveScheduled || rules.isSaveDue(saves.failures, saves.triedMs)) {
                    begin(Kind.SNAPSHOT, true);
                }
            }
            if (running != null && forThread) {
                forThread = false;
                return running;
            }
            awaitChange(pace.nextPauseMs(rules.progress()));
        }
        return null;
    }

    /** @param byLoops whether event loops take part; false if one of them may be waiting for the result */
    private boolean make(Kind kind, boolean byLoops) {
        Record record = record(kind);
        String what = kind == Kind.REWRITE ? "Rewriting the journal" : "Snapshot";
        long startNs = System.nanoTime();
        boolean cancelled = false;
        boolean good = false;
        try {
            maker.make(kind, byLoops);
            good = true;
        } catch (SnapshotJob.CancelledException e) {
            cancelled = true;
            log.info("{} was aborted", what);
        } catch (IOException | RuntimeException e) {
            log.error("{} failed: {}", what, e.getMessage(), e instanceof RuntimeException ? e : null);
        } finally {
            long seconds = (System.nanoTime() - startNs) / 1_000_000_000;
            synchronized (this) {
                running = null;
                last = false;
                if (!cancelled) {
                    record.ended(good, inBackground, seconds, wallMs.getAsLong());
                }
                lastSaveFailed = saves.failures > 0;
                notifyAll();
            }
        }
        return good;
    }

    /** Gives up the current job and ends the thread. */
    void stop() {
        synchronized (this) {
            stopped = true;
            while (running != null && !held) {
                giveUp();
            }
            notifyAll();
        }
        Joining.await(thread);
    }

    // ---- how they went

    synchronized Job saves() {
        return saves.job(running == Kind.SNAPSHOT && !givesWay);
    }

    synchronized void resetCounters() {
        saves.begun = 0;
        rewrites.begun = 0;
    }

    synchronized Job rewrites() {
        return rewrites.job(running == Kind.REWRITE);
    }

    synchronized boolean isRewriteScheduled() {
        return rewriteScheduled;
    }

    /**
     * Returns why commands that write are refused, in Redis's words; null unless a snapshot has failed. Takes no lock.
     */
    @Nullable String writeRefusal() {
        boolean refuse = lastSaveFailed
                && settings.stopWritesOnSaveError.isOn()
                && !settings.save.value().isEmpty();
        return refuse ? Errors.SNAPSHOT_FAILED.text() : null;
    }

    synchronized int rewriteFailures() {
        return rewrites.failures;
    }
}
