package dev.torc.script.value;

import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * A coroutine. It has its own thread, because Java cannot set a stack aside. Only one thread runs at any time: the
 * thread that resumes a coroutine waits until it yields or ends.
 *
 * <p>Functions of the host must run on the host's thread. {@link #runOnHost} hands them to that thread, which is
 * waiting.
 */
public final class Coroutine {
    public enum Status {
        RUNNING,
        SUSPENDED,
        /** The coroutine has resumed another one. */
        NORMAL,
        DEAD
    }

    private final LuaState lua;
    private final LuaFunction body;
    private final Semaphore toCoroutine = new Semaphore(0);
    private final Semaphore toResumer = new Semaphore(0);
    private Status status = Status.SUSPENDED;
    private boolean started;
    private boolean killed;
    private @Nullable Coroutine resumer;

    /** Arguments when the coroutine is resumed, results when it yields or ends. */
    private @Nullable Object[] transfer = LuaFunction.NONE;

    private @Nullable Runnable hostTask;
    private @Nullable Throwable failure;
    /** Number of nested calls from Java when the coroutine was resumed. It can only yield at the same number. */
    private int baseCalls;

    public Coroutine(LuaState lua, LuaFunction body) {
        this.lua = lua;
        this.body = body;
    }

    public Status status() {
        return status;
    }

    /**
     * Runs the coroutine until it yields or ends.
     *
     * @return what it yields or returns
     * @throws LuaError if it fails
     */
    public @Nullable Object[] resume(@Nullable Object[] args) {
        if (status != Status.SUSPENDED) {
            throw new IllegalStateException("coroutine is " + status);
        }
        transfer = args;
        resumer = lua.switchTo(this);
        if (resumer != null) {
            resumer.status = Status.NORMAL;
        }
        status = Status.RUNNING;
        LuaState.Use before = lua.newStack();
        baseCalls = lua.javaCalls();
        try {
            letRun();
        } finally {
            lua.restore(before);
            lua.switchTo(resumer);
            if (resumer != null) {
                resumer.status = Status.RUNNING;
            }
        }
        return result();
    }

    private void letRun() {
        if (started) {
            toCoroutine.release();
        } else {
            lua.startThread(this, this::run);
            started = true;
        }
        toResumer.acquireUninterruptibly();
        while (hostTask != null) {
            Runnable task = hostTask;
            hostTask = null;
            if (resumer == null) {
                task.run();
            } else {
                resumer.runOnHost(task);
            }
            toCoroutine.release();
            toResumer.acquireUninterruptibly();
        }
    }

    private @Nullable Object[] result() {
        Throwable thrown = failure;
        failure = null;
        rethrow(thrown);
        return transfer;
    }

    /** Throws what another thread has caught, if anything. */
    static void rethrow(@Nullable Throwable thrown) {
        if (thrown instanceof RuntimeException exception) {
            throw exception;
        }
        if (thrown instanceof Error error) {
            throw error;
        }
    }

    private void run() {
        try {
            transfer = LuaFunction.all(body.invoke(lua, transfer));
        } catch (StackOverflowError tooDeep) {
            failure = new LuaError(LuaString.of("stack overflow"), 0);
        } catch (Throwable thrown) {
            failure = thrown;
        }
        status = Status.DEAD;
        lua.threadEnded(this);
        toResumer.release();
    }

    public static LuaError cannotYield() {
        return new LuaError(LuaString.of("attempt to yield across metamethod/C-call boundary"), 0);
    }

    /**
     * Stops the coroutine until it is resumed again. Returns the arguments of that call. Called on the coroutine's
     * thread.
     */
    public @Nullable Object[] suspend(@Nullable Object[] results) {
        if (lua.javaCalls() != baseCalls) {
            throw cannotYield();
        }
        transfer = results;
        status = Status.SUSPENDED;
        toResumer.release();
        toCoroutine.acquireUninterruptibly();
        if (killed) {
            throw new ScriptStopped("the script has ended");
        }
        return transfer;
    }

    /** Runs a task on the thread that runs the script, and waits for it. Called on the coroutine's thread. */
    void runOnHost(Runnable task) {
        hostTask = task;
        toResumer.release();
        toCoroutine.acquireUninterruptibly();
    }

    /** Ends the thread of a coroutine that cannot be resumed any more. */
    void kill() {
        killed = true;
        toCoroutine.release();
        toResumer.acquireUninterruptibly();
        failure = null;
    }

    @Override
    public String toString() {
        return "thread: " + Values.address(this);
    }
}
