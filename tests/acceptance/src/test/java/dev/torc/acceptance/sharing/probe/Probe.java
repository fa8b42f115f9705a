package dev.torc.acceptance.sharing.probe;

import org.jspecify.annotations.Nullable;

/** Hears of each access to memory. The JVM calls this class while it starts, so it uses no other class. */
public abstract class Probe {
    /** The field {@code site} of the target. A static field has no target. */
    public static final int FIELD = 0;

    /** {@code length} elements of an array, from the index {@code at}. */
    public static final int ELEMENTS = 1;

    /** The offset {@code at} of an object. Its monitor lies at 0. */
    public static final int OFFSET = 2;

    /** What the {@code VarHandle} in {@code site} leads to. {@code at} is the index, if the target is an array. */
    public static final int HANDLE = 3;

    /** {@code length} bytes from the address {@code at}, used by the method {@code site}. */
    public static final int NATIVE = 4;

    /** No access: the target was found in the field {@code site}. */
    public static final int FOUND = 5;

    /** No access: background work begins if {@code at} is 1, and ends if it is 0. */
    public static final int BACKGROUND = 6;

    private static @Nullable Probe listener;

    public static void listen(@Nullable Probe to) {
        listener = to;
    }

    public static void report(@Nullable Object target, long at, long length, Object site, int kind, boolean writes) {
        Probe to = listener;
        if (to != null) {
            to.accessed(target, at, length, site, kind, writes);
        }
    }

    protected abstract void accessed(
            @Nullable Object target, long at, long length, Object site, int kind, boolean writes);
}
