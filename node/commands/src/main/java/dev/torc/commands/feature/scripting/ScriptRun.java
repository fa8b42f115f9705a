package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.heap.HeapExhaustedException;
import dev.torc.heap.SharedHeap;
import dev.torc.script.value.Budget;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.ScriptStopped;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Limits the time and memory of one event loop's scripts, and lets others stop them. Only {@link #kill},
 * {@link #isRunning}, {@link #ageNs} and {@link #slow} may be called by other threads.
 */
final class ScriptRun implements Budget {

    private static final LuaString TOO_MUCH_MEMORY =
            LuaString.of("the script needs more memory than the server has for scripts");

    /** While the server shuts down, a script that has not written is stopped after this time. */
    private static final long LAST_RUN_MS = 100;

    private static final int WORDS_SHOWN_MAX = 32;
    private static final int WORD_BYTES_SHOWN_MAX = 128;

    /**
     * A script that has run for longer than {@code busy-reply-threshold}.
     *
     * @param name digest of a script or name of a function
     * @param command the words of the command that runs it, shortened
     */
    record Slow(ScriptKind kind, String name, List<String> command, long startNs) {}

    private final Call call;
    private final RunningScripts all;

    private String name = "";
    private long startNs;
    private long allocated;
    private volatile @Nullable LoadBudget loading;
    private volatile boolean wrote;
    private volatile boolean killed;

    /** The kind of the running script; null between two scripts. */
    private volatile @Nullable ScriptKind running;

    private volatile @Nullable Slow slow;

    ScriptRun(Call call, RunningScripts all) {
        this.call = call;
        this.all = all;
    }

    /** @param what digest of a script or name of a function */
    void begin(ScriptKind kind, String what) {
        name = what;
        startNs = call.server().nanoTime();
        allocated =
                kind == ScriptKind.FUNCTION ? SharedHeap.SMALL_BYTES : 0; // a function may keep what earlier calls took
        wrote = false;
        if (killed) { // reading a volatile field costs far less than writing it
            killed = false;
        }
        running = kind;
    }

    void end() {
        running = null;
        if (slow != null) {
            slow = null;
            all.slowOneEnded();
            call.client().connection().turnGoesOn();
        }
    }

    /** Loads a library within a {@link LoadBudget}. A load that keeps the server busy can be killed like a function. */
    Library load(Supplier<Library> loader) {
        loading = new LoadBudget();
        begin(ScriptKind.FUNCTION, "");
        try {
            return loader.get();
        } finally {
            end();
            loading = null;
        }
    }

    boolean isRunning() {
        return running != null;
    }

    /** Returns how long the current script has run, or 0 without one. */
    long ageNs(long nowNs) {
        return isRunning() ? Math.max(0, nowNs - startNs) : 0;
    }

    void wrote() {
        if (!wrote) {
            wrote = true;
        }
    }

    /** Returns the running script if it keeps the server busy, else null. */
    @Nullable Slow slow() {
        return slow;
    }

    /**
     * Stops the running script soon, if it is of this kind and has not written. Returns the error to reply, or null.
     */
    @Nullable String kill(ScriptKind wanted) {
        ScriptKind kind = running;
        // A kill that is meant for a function must not hit a library that loads quickly.
        if (kind == null || loading != null && slow == null) {
            return RunningScripts.NOT_BUSY;
        }
        if (wrote) {
            return RunningScripts.UNKILLABLE;
        }
        if (kind != wanted) {
            return kind.busyError();
        }
        killed = true;
        return null;
    }

    @Override
    public void steps(LuaState lua) {
        LoadBudget load = loading;
        if (load != null) {
            load.steps(lua);
        }
    }

    @Override
    public boolean wantsInterrupt() {
        long runsMs = runsMs();
        return isToStop(runsMs) || isOverdue(runsMs) || becomesSlow(runsMs);
    }

    @Override
    public void interrupt() {
        long runsMs = runsMs();
        if (isToStop(runsMs)) {
            throw new ScriptStopped("ERR Script killed by user with SCRIPT KILL...");
        }
        if (isOverdue(runsMs)) {
            throw new ScriptStopped(all.timedOut(name, runsMs));
        }
        ScriptKind kind = running;
        if (kind != null && becomesSlow(runsMs)) {
            slow = new Slow(kind, name, shownWords(), startNs);
            all.becameSlow();
            call.client().connection().turnTakesLong();
        }
    }

    private long runsMs() {
        return (call.server().nanoTime() - startNs) / 1_000_000;
    }

    private boolean isToStop(long runsMs) {
        return !wrote && (killed || all.isEnding() && runsMs >= LAST_RUN_MS);
    }

    private boolean isOverdue(long runsMs) {
        return !wrote && loading == null && runsMs >= all.timeLimitMs(name, startNs);
    }

    private boolean becomesSlow(long runsMs) {
        long busyAfterMs = call.server().settings().server.busyReplyThreshold.value();
        return slow == null && busyAfterMs > 0 && runsMs >= busyAfterMs;
    }

    private List<String> shownWords() {
        return IntStream.range(0, Math.min(call.count(), WORDS_SHOWN_MAX))
                .mapToObj(i -> call.length(i) <= WORD_BYTES_SHOWN_MAX ? call.text(i) : "(" + call.length(i) + " bytes)")
                .toList();
    }

    @Override
    public void memory(LuaState lua, long bytes) {
        LoadBudget load = loading;
        if (load != null) {
            load.memory(lua, bytes);
            return;
        }
        try {
            call.server().process().heapBudget().require(bytes, allocated);
            allocated += bytes;
        } catch (HeapExhaustedException _) {
            throw new LuaError(TOO_MUCH_MEMORY, 0);
        }
    }
}
