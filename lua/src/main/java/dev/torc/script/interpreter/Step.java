package dev.torc.script.interpreter;

import dev.torc.script.value.LuaFunction;
import org.jspecify.annotations.Nullable;

/** A compiled statement. */
abstract class Step {
    /** Result of {@link #run} for {@code break}. */
    static final Object BREAK = new Object();

    /** Result of {@link #run} for {@code return nil}. */
    static final Object RETURN_NIL = LuaFunction.values((Object) null);

    /** Returns the result of a loop that ends because its body returned {@code result}. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Object afterLoop(Object result) {
        return result == BREAK ? null : result;
    }

    /** Returns the result of a function whose last statement returned {@code result}. */
    @SuppressWarnings("ReferenceEquality")
    static @Nullable Object resultOf(@Nullable Object result) {
        return result == RETURN_NIL ? null : result;
    }

    /** Runs the statement. Returns null to continue with the next one, {@link #BREAK}, or the function's result. */
    abstract @Nullable Object run(Frame frame);
}
