package dev.torc.script.value;

import org.jspecify.annotations.Nullable;

/**
 * A function, of a script or of Java. {@link #of} makes one from a lambda.
 *
 * <p>Values are null (nil), {@link Boolean}, {@link Double}, {@link LuaString}, {@link LuaTable}, {@link LuaFunction},
 * {@link LuaUserdata} and {@link Coroutine}. A function returns its value itself. If it returns none or several, it
 * returns an {@code Object[]} of them: {@link #NONE} or {@link #values}. {@link #first} and {@link #all} read a result.
 */
public abstract class LuaFunction extends LuaObject {
    /** An empty list of values, for arguments and results. */
    public static final @Nullable Object[] NONE = new Object[0];

    /** The code of a Java function. */
    @FunctionalInterface
    public interface Body {
        @Nullable Object call(Arguments args);
    }

    /** Calls the function with any number of arguments. The caller must not change the array afterwards. */
    public abstract @Nullable Object invoke(LuaState lua, @Nullable Object[] args);

    public @Nullable Object call(LuaState lua, @Nullable Object first) {
        return invoke(lua, new Object[] {first});
    }

    public @Nullable Object call(LuaState lua, @Nullable Object first, @Nullable Object second) {
        return invoke(lua, new Object[] {first, second});
    }

    public @Nullable Object call(
            LuaState lua, @Nullable Object first, @Nullable Object second, @Nullable Object third) {
        return invoke(lua, new Object[] {first, second, third});
    }

    /** Returns a function that runs {@code body}. */
    public static LuaFunction of(Body body) {
        return new JavaFunction(body, false);
    }

    /**
     * Returns a function that runs {@code body} on the host's thread, even if a coroutine calls it. Functions that use
     * state of the host need this.
     */
    public static LuaFunction ofHost(Body body) {
        return new JavaFunction(body, true);
    }

    /** Returns whether this is a Java function. */
    public final boolean isJava() {
        return this instanceof JavaFunction;
    }

    /** Returns a result with several values. */
    public static @Nullable Object[] values(@Nullable Object... values) {
        return values;
    }

    /** Returns the first value of a result, or null. */
    public static @Nullable Object first(@Nullable Object result) {
        return result instanceof Object[] several ? several.length == 0 ? null : several[0] : result;
    }

    /** Returns all values of a result. The array must not be changed. */
    public static @Nullable Object[] all(@Nullable Object result) {
        return result instanceof Object[] several ? several : new Object[] {result};
    }

    /** Returns the values of a result with one more before them. */
    public static @Nullable Object[] prepend(@Nullable Object first, @Nullable Object result) {
        @Nullable Object[] rest = all(result);
        @Nullable Object[] all = new Object[rest.length + 1];
        all[0] = first;
        System.arraycopy(rest, 0, all, 1, rest.length);
        return all;
    }

    private static final class JavaFunction extends LuaFunction {
        private final Body body;
        private final boolean needsHost;

        JavaFunction(Body body, boolean needsHost) {
            this.body = body;
            this.needsHost = needsHost;
        }

        @Override
        public @Nullable Object invoke(LuaState lua, @Nullable Object[] args) {
            lua.poll();
            Arguments arguments = new Arguments(lua, args);
            return needsHost && lua.current() != null ? lua.onHost(() -> body.call(arguments)) : body.call(arguments);
        }
    }
}
