package dev.torc.commands.data.geo;

import dev.torc.memory.NativeCall;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * The C library's trigonometric functions. Redis uses them and shows all digits, and Java's functions sometimes differ
 * in the last one. Without a C library Java's functions are used.
 */
final class Trigonometry {
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(ValueLayout.JAVA_DOUBLE, ValueLayout.JAVA_DOUBLE),
                    Linker.Option.critical(false));
    private static final MemorySegment SIN = NativeCall.functionIfPresent("sin");
    private static final MemorySegment COS = NativeCall.functionIfPresent("cos");
    private static final MemorySegment ASIN = NativeCall.functionIfPresent("asin");

    private Trigonometry() {}

    static double sin(double x) {
        return SIN.address() == 0 ? Math.sin(x) : call(SIN, x);
    }

    static double cos(double x) {
        return COS.address() == 0 ? Math.cos(x) : call(COS, x);
    }

    static double asin(double x) {
        return ASIN.address() == 0 ? Math.asin(x) : call(ASIN, x);
    }

    private static double call(MemorySegment function, double x) {
        try {
            return (double) CALL.invokeExact(function, x);
        } catch (Throwable t) {
            throw new AssertionError(t);
        }
    }
}
