package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.state.StateKey;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The running scripts and functions, at most one for each event loop. Thread-safe. */
public final class RunningScripts implements AdmissionCheck {
    private static final StateKey<ServerState, RunningScripts> KEY = new StateKey<>(RunningScripts::new);

    static final String NOT_BUSY = "NOTBUSY No scripts in execution right now.";
    static final String UNKILLABLE =
            "UNKILLABLE Sorry the script already executed write commands against the dataset. You can either wait the"
                    + " script termination or kill the server in a hard way using the SHUTDOWN NOSAVE command.";

    /** A script of this age delays replication noticeably. */
    private static final long STALL_NS = 200_000_000;

    /** Time for replicas to reconnect after a stall. They pause for up to two seconds between attempts. */
    private static final long RECOVERY_NS = 3_000_000_000L;

    /** A script that begins this soon after it has timed out is a retry, or was queued behind itself. */
    private static final long RETRY_NS = 1_000_000_000;

    /** The time limit of such a script. With the full limit, its clients could keep the server busy forever. */
    private static final long RETRY_LIMIT_MS = 100;

    private record Timeout(String script, long atNs) {}

    private final ServerState server;
    private final List<ScriptRun> loops = new CopyOnWriteArrayList<>();

    /** Number of scripts that have run for longer than {@code busy-reply-threshold}. */
    private final AtomicInteger slow = new AtomicInteger();

    /** Number of shutdowns that are under way. */
    private final AtomicInteger endings = new AtomicInteger();

    private volatile boolean mayDebug;
    private volatile long timeLimitMs = Long.MAX_VALUE;
    private volatile @Nullable Timeout lastTimeout;

    // Guarded by this object's monitor.
    private boolean isStalled;
    private long stallStartNs;
    private long stallSeenNs;

    private RunningScripts(ServerState server) {
        this.server = server;
    }

    public static RunningScripts of(ServerState server) {
        return server.states().get(KEY);
    }

    void add(ScriptRun loop) {
        loops.add(loop);
    }

    /** Returns a script or function that keeps the server busy, or null. */
    ScriptRun.@Nullable Slow slow() {
        return loops.stream()
                .map(ScriptRun::slow)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns the reply to other commands while a script keeps the server busy. */
    public String busyError() {
        ScriptRun.Slow script = slow();
        return (script == null ? ScriptKind.SCRIPT : script.kind()).busyError();
    }

    /** Whether scripts may call some commands for debugging. DEBUG SET-DISABLE-DENY-SCRIPTS allows it. */
    public boolean mayDebug() {
        return mayDebug;
    }

    public void mayDebug(boolean allowed) {
        mayDebug = allowed;
    }

    /** Sets the time after which a script or function that has not written is stopped. By default there is none. */
    public void timeLimitMs(long limitMs) {
        timeLimitMs = limitMs;
    }

    /** Returns the time limit of one run of a script, which its digest or function name identifies. */
    long timeLimitMs(String script, long startNs) {
        boolean isRetry = lastTimeout instanceof Timeout last
                && Math.abs(startNs - last.atNs) < RETRY_NS
                && last.script.equals(script);
        return isRetry ? RETRY_LIMIT_MS : timeLimitMs;
    }

    /** Records that a script is stopped at its time limit, and returns its error. */
    String timedOut(String script, long runsMs) {
        lastTimeout = new Timeout(script, server.nanoTime());
        if (runsMs < timeLimitMs) {
            return "ERR Script stopped after " + runsMs
                    + " ms without writing, because it has just timed out. Fix the script, or retry later.";
        }
        server.log().warn("Stopped script {} after {} ms, before it could cause a failover", script, runsMs);
        return "ERR Script timed out after " + runsMs
                + " ms without writing. Fix the script, or raise the cluster's node timeout.";
    }

    /** Whether the words of a SHUTDOWN ask not to save. Only such a SHUTDOWN ends a busy server. */
    public static boolean hasNoSave(Arguments shutdown) {
        return shutdown.indexOf("nosave", 1) >= 0;
    }

    /** Returns whether a script has run for longer than {@code busy-reply-threshold}. */
    public boolean isBusy() {
        return slow.get() > 0;
    }

    @Override
    public boolean isOn() {
        return isBusy();
    }

    /** Refuses commands while a script keeps the server busy, except those that are allowed then. */
    @Override
    public Verdict check(Call call, long hash, Context context) {
        boolean saves = call.spec().name().equals("shutdown") && !hasNoSave(call);
        return !isBusy() || call.spec().isAllowBusy() && !saves ? Verdict.RUN : Verdict.refuse(busyError());
    }

    void becameSlow() {
        slow.incrementAndGet();
        server.featureSwitched();
    }

    void slowOneEnded() {
        slow.decrementAndGet();
        server.featureSwitched();
    }

    /**
     * Tells that a shutdown begins, or that it has failed. Meanwhile all scripts and functions that take long are
     * stopped, unless they have written. This includes those that begin later.
     */
    public void ending(boolean begins) {
        endings.addAndGet(begins ? 1 : -1);
    }

    boolean isEnding() {
        return endings.get() > 0;
    }

    /** Returns whether any script or function runs now. */
    public boolean isRunning() {
        return loops.stream().anyMatch(ScriptRun::isRunning);
    }

    /** Returns the age of the oldest running script, or 0 unless it stalls its event loop noticeably. */
    public long longestNs() {
        long nowNs = server.nanoTime();
        long longestNs = 0;
        for (ScriptRun loop : loops) {
            longestNs = Math.max(longestNs, loop.ageNs(nowNs));
        }
        if (longestNs < STALL_NS) {
            return 0;
        }
        synchronized (this) {
            if (stallNs(nowNs) == 0 || nowNs - longestNs == stallStartNs || longestNs >= RECOVERY_NS) {
                isStalled = true;
                stallStartNs = nowNs - longestNs;
                stallSeenNs = nowNs;
            }
        }
        return longestNs;
    }

    /**
     * Returns by how much to extend a timeout for replicas, whose links stall with a script's event loop. This is the
     * time since the start of a long script that is running, or that {@link #longestNs} saw moments ago.
     */
    public long stallNs() {
        return Math.max(longestNs(), stallNs(server.nanoTime()));
    }

    private synchronized long stallNs(long nowNs) {
        isStalled &= nowNs - stallSeenNs < RECOVERY_NS;
        return isStalled ? nowNs - stallStartNs : 0;
    }

    /**
     * Stops all scripts and functions that keep the server busy. Returns false if one has written, and so continues.
     */
    public boolean killSlow() {
        boolean areStopped = true;
        for (ScriptRun loop : loops) {
            if (loop.slow() instanceof ScriptRun.Slow script) {
                areStopped &= !UNKILLABLE.equals(loop.kill(script.kind()));
            }
        }
        return areStopped;
    }

    /** Runs SCRIPT KILL or FUNCTION KILL for a proxy in this process. Returns the error to reply, or null. */
    public @Nullable String kill(boolean isFunction) {
        return kill(isFunction ? ScriptKind.FUNCTION : ScriptKind.SCRIPT);
    }

    /**
     * Stops scripts that have not written anything. While some keep the server busy, others are spared. Returns the
     * error to reply, or null.
     */
    @Nullable String kill(ScriptKind kind) {
        boolean busy = isBusy();
        String error = NOT_BUSY;
        for (ScriptRun loop : loops) {
            String own = busy && loop.slow() == null ? NOT_BUSY : loop.kill(kind);
            if (own == null || NOT_BUSY.equals(error)) {
                error = own;
            }
        }
        return error;
    }
}
