package dev.torc.script.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that a running script shares with the functions that it calls: used time, memory and stack, coroutines, and
 * the metatable of strings. Only one thread at a time may use it.
 */
public final class LuaState {
    /** Number of calls and loop rounds between two checks of the budget. */
    public static final int STEPS = 10_000;
    /** Number of calls of {@link #poll} between two questions to the budget, while all values are small. */
    private static final int POLLS = 32;
    /** Number of allocated bytes between two checks of the budget. */
    public static final int ALLOCATION = 1 << 20;
    /** Default limit for the stack that calls may use. Java's threads have 1 MB or more. */
    public static final int STACK_BYTES = 640 << 10;

    /** Limit for the stack that the calls of one coroutine may use. */
    private static final int COROUTINE_STACK_BYTES = 1200 << 10;

    /** Maximum number of nested calls from Java to Lua, as for metamethods, {@code pcall} and {@code gsub}. */
    private static final int MAX_JAVA_CALLS = 199;

    /** Maximum number of arguments and results of a call to Java, together. */
    private static final int MAX_VALUES = 8_000;

    private static final int MAX_COROUTINES = 500;
    private static final int VIEW_BYTES = 200;
    private static final LuaString CALL = LuaString.of("__call");
    private static final Executor NO_THREADS = task -> {
        throw new LuaError("coroutines are not available here");
    };

    private Budget budget;
    private final Executor threads;
    private final Map<Shared<?>, OpenView<?>> views = new HashMap<>();
    private int stepsLeft = STEPS;
    /** Fewer than {@link #POLLS} once the script has a large value, because each operation on it takes long. */
    private int polls = POLLS;

    private int pollsLeft = POLLS;
    private long bytesAsked;
    /** Bytes that the running script has requested, without {@link #bytesAsked}. */
    private long allocated;

    private int stackLeft;
    private int javaCalls;
    private @Nullable LuaTable stringMetatable;
    private @Nullable Object stringMethods;
    private @Nullable Object host;
    private boolean sharesTables;
    private @Nullable Coroutine current;
    private final List<Coroutine> alive = new ArrayList<>();

    /** Creates a state for scripts without coroutines. */
    public LuaState(Budget budget) {
        this(budget, STACK_BYTES, NO_THREADS);
    }

    /**
     * @param stackBytes approximate stack that a script may use; functions that it calls need the rest
     * @param threads runs each task on a new thread with at least 2 MB of stack; each coroutine needs one until the
     *     script ends
     */
    public LuaState(Budget budget, int stackBytes, Executor threads) {
        this.budget = budget;
        this.threads = threads;
        stackLeft = stackBytes;
    }

    /** Replaces the budget, between two scripts. */
    public void limitBy(Budget next) {
        budget = next;
    }

    /** Sets the object for which this state runs scripts. The host's functions can serve several states by it. */
    public void host(Object next) {
        host = next;
    }

    public @Nullable Object host() {
        return host;
    }

    /** Tells that other threads read the tables that this state has not made. Look-ups then write nothing into them. */
    public void shareTables() {
        sharesTables = true;
    }

    boolean sharesTables() {
        return sharesTables;
    }

    /** Counts a step. Library functions with long loops must call this, too. */
    public void step() {
        poll();
        if (--stepsLeft <= 0) {
            askForTime();
        }
    }

    /**
     * Lets the budget stop the script, without counting a step. Between two polls, any code may go through its operands
     * a few times, but not more often.
     */
    public void poll() {
        if (--pollsLeft <= 0) {
            pollNow();
        }
    }

    /** Asks the budget at once, after an operation that may have taken long. */
    public void pollNow() {
        pollsLeft = polls;
        if (budget.wantsInterrupt()) {
            onHost(() -> {
                budget.interrupt();
                return null;
            });
        }
    }

    /** Counts the steps of a loop over so many bytes or entries. Such steps are faster than those of a script. */
    public void stepOver(int count) {
        stepsLeft -= count >> 6;
        step();
    }

    private void askForTime() {
        stepsLeft = STEPS;
        onHost(() -> {
            budget.steps(this);
            return null;
        });
    }

    /** Returns whether a function can return so many values. Check this before creating them. */
    public static boolean canReturn(long count, Arguments args) {
        return count + args.count() <= MAX_VALUES;
    }

    /** Requests memory. Must be called before each allocation whose size a script decides. */
    public void allocate(long bytes) {
        bytesAsked += bytes;
        if (bytesAsked >= ALLOCATION) {
            askForMemory();
        }
    }

    private void askForMemory() {
        long asked = bytesAsked;
        bytesAsked = 0;
        allocated += asked;
        polls = Math.clamp((long) POLLS * ALLOCATION / asked, 1, polls);
        pollNow();
        onHost(() -> {
            budget.memory(this, asked);
            return null;
        });
    }

    /** Returns all bytes that were requested since the last script ended. */
    public long allocated() {
        return allocated + bytesAsked;
    }

    /**
     * Runs a task on the thread that runs the script, even if a coroutine asks for it. Functions from
     * {@link LuaFunction#ofHost} call this.
     */
    public @Nullable Object onHost(Supplier<@Nullable Object> task) {
        Coroutine coroutine = current;
        if (coroutine == null) {
            return task.get();
        }
        FutureTask<@Nullable Object> wrapped = new FutureTask<>(task::get);
        coroutine.runOnHost(() -> {
            current = null;
            wrapped.run();
            current = coroutine;
        });
        if (wrapped.state() == Future.State.FAILED) {
            Coroutine.rethrow(wrapped.exceptionNow());
        }
        return wrapped.resultNow();
    }

    /**
     * Takes stack for a call. Called by the interpreter. {@link #leave} returns the stack. After an error, the function
     * that catches it must do that. The stack is counted because an overflow of Java's own, in the middle of a command,
     * could leave half a change.
     */
    public void enter(int bytes) {
        if (stackLeft < bytes) {
            throw new LuaError("stack overflow");
        }
        stackLeft -= bytes;
    }

    public void leave(int bytes) {
        stackLeft += bytes;
    }

    /**
     * Calls any value, for example a callback. {@link LuaFunction} describes the result. When the outermost call
     * returns, the script ends: its coroutines end, and its views are closed.
     */
    public @Nullable Object call(@Nullable Object function, @Nullable Object... args) {
        if (!(function instanceof LuaFunction callable)) {
            if (callHandler(function) instanceof LuaFunction handler) {
                return call(handler, LuaFunction.prepend(function, args));
            }
            throw new LuaError("attempt to call a " + Values.typeName(function) + " value");
        }
        if (javaCalls >= MAX_JAVA_CALLS) {
            throw new LuaError("C stack overflow");
        }
        javaCalls++;
        int stackBefore = stackLeft;
        try {
            return callable.invoke(this, args);
        } finally {
            stackLeft = stackBefore;
            if (--javaCalls == 0) {
                endScript();
            }
        }
    }

    /** Returns the {@code __call} field of a value's metatable, or null. */
    public @Nullable Object callHandler(@Nullable Object value) {
        LuaTable metatable = metatable(value);
        return metatable == null ? null : metatable.get(CALL);
    }

    public @Nullable LuaTable metatable(@Nullable Object value) {
        if (value instanceof LuaTable table) {
            return table.metatable();
        }
        return value instanceof LuaString ? stringMetatable : null;
    }

    private void endScript() {
        polls = POLLS;
        allocated = -bytesAsked;
        if (!alive.isEmpty()) {
            List.copyOf(alive).forEach(Coroutine::kill);
        }
        if (!views.isEmpty()) {
            views.values().forEach(OpenView::close);
            views.clear();
        }
    }

    private record OpenView<V>(Shared<V> shared, V view) {
        void close() {
            shared.close(view);
        }
    }

    /** Returns the running script's view of a shared state. */
    @SuppressWarnings("unchecked") // a state's view has that state's type
    public <V> V view(Shared<V> shared) {
        OpenView<V> open = (OpenView<V>) views.get(shared);
        if (open == null) {
            allocate(VIEW_BYTES);
            open = new OpenView<>(shared, shared.open());
            views.put(shared, open);
        }
        return open.view;
    }

    public @Nullable LuaTable stringMetatable() {
        return stringMetatable;
    }

    /** Sets the metatable of strings. Its {@code __index} contains their methods. */
    public void setStringMetatable(LuaTable metatable) {
        stringMetatable = metatable;
        stringMethods = metatable.get("__index");
    }

    /** Returns the table in which the interpreter finds the method of {@code text:name()}. */
    public @Nullable Object stringMethods() {
        return stringMethods;
    }

    /** Returns the running coroutine, or null. */
    public @Nullable Coroutine current() {
        return current;
    }

    /** Sets the running coroutine, and returns the previous one. */
    @Nullable Coroutine switchTo(@Nullable Coroutine next) {
        Coroutine before = current;
        current = next;
        return before;
    }

    /** Returns the current number of nested calls from Java to Lua. */
    public int javaCalls() {
        return javaCalls;
    }

    /** The stack and the nested calls from Java that one thread uses. */
    record Use(int stackLeft, int javaCalls) {}

    Use newStack() {
        Use before = new Use(stackLeft, javaCalls);
        stackLeft = COROUTINE_STACK_BYTES;
        return before;
    }

    void restore(Use use) {
        stackLeft = use.stackLeft;
        javaCalls = use.javaCalls;
    }

    void startThread(Coroutine coroutine, Runnable task) {
        if (alive.size() >= MAX_COROUTINES) {
            throw new LuaError("too many coroutines (expected: " + MAX_COROUTINES + " at most)");
        }
        alive.add(coroutine); // add it before its thread begins, because the thread may end at once
        try {
            threads.execute(task);
        } catch (RuntimeException | Error e) {
            alive.remove(coroutine);
            throw e;
        }
    }

    void threadEnded(Coroutine coroutine) {
        alive.remove(coroutine);
    }
}
