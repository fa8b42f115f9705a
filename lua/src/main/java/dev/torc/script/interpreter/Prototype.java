package dev.torc.script.interpreter;

import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Variable;
import org.jspecify.annotations.Nullable;

/** The part that all closures of a function share. */
final class Prototype {
    /**
     * Bytes of Java's stack for a call of a Lua function, and for each nested expression or block. Measured while the
     * JVM interprets the code, which needs the most.
     */
    private static final int BYTES_A_CALL = 700;

    private static final int BYTES_A_LEVEL = 520;

    final int id;
    final int parameters;
    final int[] capturedParameters;
    final boolean hasVarargs;
    final @Nullable Variable argTable;

    /** Whether there are {@link #capturedParameters} or an {@link #argTable}. */
    final boolean wrapsArguments;

    final int slots;
    final int numberSlots;
    final int stackBytes;
    final Step body;

    Prototype(FunctionBody function, int slots, int numberSlots, Step body) {
        id = function.id();
        parameters = function.parameters().size();
        capturedParameters = function.parameters().stream()
                .filter(Variable::isCaptured)
                .mapToInt(Variable::slot)
                .toArray();
        hasVarargs = function.hasVarargs();
        argTable = function.argTable();
        wrapsArguments = capturedParameters.length > 0 || argTable != null;
        this.slots = slots;
        this.numberSlots = numberSlots;
        stackBytes = BYTES_A_CALL + BYTES_A_LEVEL * function.depth();
        this.body = body;
    }
}
