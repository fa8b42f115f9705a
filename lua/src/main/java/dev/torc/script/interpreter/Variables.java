package dev.torc.script.interpreter;

import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/** Reads of variables: in a slot, in a slot's cell, in a cell of the closure, or global. */
final class Variables {
    private Variables() {}

    static final class Local extends Node {
        final int slot;

        Local(int slot) {
            this.slot = slot;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return frame.slots[slot];
        }
    }

    /**
     * A local variable that begins as a number, such as a sum. While it is one, it lies in {@link Frame#numbers}, and a
     * new value needs no object. It may still get a value of any type.
     */
    static final class Unboxed extends Node {
        final int slot;

        Unboxed(int slot) {
            this.slot = slot;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return frame.box(frame.number(slot));
        }
    }

    /**
     * The variable of a {@link Loops.Counting} loop. It is kept as an integer, because converting a double to an index
     * takes longer than the look-up in a table.
     */
    static final class Counter extends Node {
        final int slot;

        Counter(int slot) {
            this.slot = slot;
        }

        @Override
        Object compute(Frame frame) {
            return LuaNumber.ofWhole(frame.numbers[slot]);
        }
    }

    static final class Captured extends Node {
        private final int slot;

        Captured(int slot) {
            this.slot = slot;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return cell(frame, slot).value;
        }
    }

    static final class Upvalue extends Node {
        private final int index;

        Upvalue(int index) {
            this.index = index;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return frame.closure.upvalues[index].value;
        }
    }

    static final class Global extends Node {
        private final LuaString name;
        private final Site site;

        Global(LuaString name, Site site) {
            this.name = name;
            this.site = site;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            LuaTable globals = frame.closure.globals;
            Object value = globals.field(name, frame.lua);
            return value != null || globals.metatable() == null
                    ? value
                    : Metamethods.index(frame.lua, globals, name, site, null);
        }
    }

    static Cell cell(Frame frame, int slot) {
        if (frame.slots[slot] instanceof Cell cell) {
            return cell;
        }
        throw new IllegalStateException("slot " + slot + " has no cell");
    }
}
