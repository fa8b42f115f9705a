package dev.torc.script.interpreter;

import org.jspecify.annotations.Nullable;

/** {@code function() ... end} */
final class MakeClosure extends Node {
    private static final int BYTES = 32;

    private final Prototype prototype;
    /**
     * The source of each outer variable: a slot of the current function, or an upvalue as a negative number from -1 on.
     */
    private final int[] sources;

    MakeClosure(Prototype prototype, int[] sources) {
        this.prototype = prototype;
        this.sources = sources;
    }

    @Override
    @Nullable Object compute(Frame frame) {
        frame.lua.allocate(BYTES + 4L * sources.length);
        Cell[] cells = new Cell[sources.length];
        for (int i = 0; i < cells.length; i++) {
            int source = sources[i];
            cells[i] = source < 0 ? frame.closure.upvalues[-source - 1] : Variables.cell(frame, source);
        }
        return new Closure(prototype, frame.closure.globals, cells);
    }
}
