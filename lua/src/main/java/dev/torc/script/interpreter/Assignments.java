package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import org.jspecify.annotations.Nullable;

/** Declarations and assignments. */
final class Assignments {
    private Assignments() {}

    /** The left side of an assignment. Its parts are evaluated before the new value. */
    interface Target {
        /** Evaluates the table and the key of a field. They are stored in {@code parts} from {@code at} on. */
        default void prepare(Frame frame, @Nullable Object[] parts, int at) {}

        void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object value);
    }

    /** {@code local name = value} and {@code name = value}, for a local that no inner function uses. */
    static final class SetLocal extends Step implements Target {
        private final int slot;
        private final Node value;

        SetLocal(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        @Nullable Object run(Frame frame) {
            frame.slots[slot] = value.eval(frame);
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            frame.slots[slot] = newValue;
        }
    }

    /** Like {@link SetLocal}, for a variable that is {@link Variables.Unboxed}. */
    static final class SetUnboxed extends Step implements Target {
        private final int slot;
        private final Node value;

        SetUnboxed(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        @Nullable Object run(Frame frame) {
            frame.number(slot, value.number(frame));
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            frame.number(slot, frame.unbox(newValue));
        }
    }

    /** {@code local name = value}, for a local that inner functions use. */
    static final class DeclareCell extends Step implements Target {
        private final int slot;
        private final Node value;

        DeclareCell(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        @Nullable Object run(Frame frame) {
            frame.slots[slot] = new Cell(value.eval(frame));
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            frame.slots[slot] = new Cell(newValue);
        }
    }

    static final class SetCaptured extends Step implements Target {
        private final int slot;
        private final Node value;

        SetCaptured(int slot, Node value) {
            this.slot = slot;
            this.value = value;
        }

        @Override
        @Nullable Object run(Frame frame) {
            Object newValue = value.eval(frame);
            Variables.cell(frame, slot).value = newValue;
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            Variables.cell(frame, slot).value = newValue;
        }
    }

    static final class SetUpvalue extends Step implements Target {
        private final int index;
        private final Node value;

        SetUpvalue(int index, Node value) {
            this.index = index;
            this.value = value;
        }

        @Override
        @Nullable Object run(Frame frame) {
            Object newValue = value.eval(frame);
            frame.closure.upvalues[index].value = newValue;
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            frame.closure.upvalues[index].value = newValue;
        }
    }

    static final class SetGlobal extends Step implements Target {
        private final LuaString name;
        private final Node value;
        private final Site site;

        SetGlobal(LuaString name, Node value, Site site) {
            this.name = name;
            this.value = value;
            this.site = site;
        }

        @Override
        @Nullable Object run(Frame frame) {
            store(frame, LuaFunction.NONE, 0, value.eval(frame));
            return null;
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            Metamethods.setIndex(frame.lua, frame.closure.globals, name, newValue, site, null);
        }
    }

    /** {@code object[key] = value} */
    static final class SetElement extends Step implements Target {
        private final Node object;
        private final Node key;
        private final Node value;
        private final Site site;
        private final Expression objectName;

        SetElement(Node object, Node key, Node value, Site site, Expression objectName) {
            this.object = object;
            this.key = key;
            this.value = value;
            this.site = site;
            this.objectName = objectName;
        }

        @Override
        @Nullable Object run(Frame frame) {
            Object holder = object.eval(frame);
            if (key instanceof Variables.Counter counter) {
                long index = frame.numbers[counter.slot];
                Object newValue = value.eval(frame);
                if (!(holder instanceof LuaTable table && table.replaceItem(index, newValue))) {
                    set(frame, holder, LuaNumber.ofWhole(index), newValue);
                }
                return null;
            }
            double number = key.number(frame);
            if (!Double.isNaN(number)) {
                Object newValue = value.eval(frame);
                int index = (int) number;
                if (!(index == number && holder instanceof LuaTable table && table.replaceItem(index, newValue))) {
                    set(frame, holder, LuaNumber.of(number), newValue);
                }
                return null;
            }
            Object name = frame.behindNaN(number);
            set(frame, holder, name, value.eval(frame));
            return null;
        }

        private void set(Frame frame, @Nullable Object holder, @Nullable Object name, @Nullable Object newValue) {
            if (holder instanceof LuaTable table && table.metatable() == null) {
                Metamethods.setRaw(table, name, newValue, site);
            } else {
                Metamethods.setIndex(frame.lua, holder, name, newValue, site, objectName);
            }
        }

        @Override
        public void prepare(Frame frame, @Nullable Object[] parts, int at) {
            parts[at] = object.eval(frame);
            parts[at + 1] = key.eval(frame);
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            set(frame, parts[at], parts[at + 1], newValue);
        }
    }

    /** {@code object.name = value} */
    static final class SetField extends Step implements Target {
        private final Node object;
        private final LuaString key;
        private final Node value;
        private final Site site;
        private final Expression objectName;

        SetField(Node object, LuaString key, Node value, Site site, Expression objectName) {
            this.object = object;
            this.key = key;
            this.value = value;
            this.site = site;
            this.objectName = objectName;
        }

        @Override
        @Nullable Object run(Frame frame) {
            Object holder = object.eval(frame);
            set(frame, holder, value.eval(frame));
            return null;
        }

        private void set(Frame frame, @Nullable Object holder, @Nullable Object newValue) {
            if (!(holder instanceof LuaTable table && table.replace(key, newValue))) {
                Metamethods.setIndex(frame.lua, holder, key, newValue, site, objectName);
            }
        }

        @Override
        public void prepare(Frame frame, @Nullable Object[] parts, int at) {
            parts[at] = object.eval(frame);
        }

        @Override
        public void store(Frame frame, @Nullable Object[] parts, int at, @Nullable Object newValue) {
            set(frame, parts[at], newValue);
        }
    }

    /** Assigns several values. All of them are evaluated before the first one is stored. */
    static final class Multiple extends Step {
        private final Target[] targets;
        private final Node[] values;
        private final boolean lastIsMultiple;

        Multiple(Target[] targets, Node[] values, boolean lastIsMultiple) {
            this.targets = targets;
            this.values = values;
            this.lastIsMultiple = lastIsMultiple;
        }

        @Override
        @Nullable Object run(Frame frame) {
            @Nullable Object[] parts = new Object[2 * targets.length];
            for (int i = 0; i < targets.length; i++) {
                targets[i].prepare(frame, parts, 2 * i);
            }
            @Nullable Object[] results = Calls.evalAll(frame, values, 0, lastIsMultiple);
            for (int i = targets.length - 1; i >= 0; i--) {
                targets[i].store(frame, parts, 2 * i, i < results.length ? results[i] : null);
            }
            return null;
        }
    }
}
