package dev.torc.script.interpreter;

import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** Loops. Each round is a step of the budget. */
final class Loops {
    private Loops() {}

    static final class While extends Step {
        private final Node condition;
        private final Step body;

        While(Node condition, Step body) {
            this.condition = condition;
            this.body = body;
        }

        @Override
        @Nullable Object run(Frame frame) {
            while (condition.test(frame)) {
                frame.lua.step();
                Object result = body.run(frame);
                if (result != null) {
                    return afterLoop(result);
                }
            }
            return null;
        }
    }

    static final class Repeat extends Step {
        private final Step body;
        private final Node condition;

        Repeat(Step body, Node condition) {
            this.body = body;
            this.condition = condition;
        }

        @Override
        @Nullable Object run(Frame frame) {
            do {
                frame.lua.step();
                Object result = body.run(frame);
                if (result != null) {
                    return afterLoop(result);
                }
            } while (!condition.test(frame));
            return null;
        }
    }

    static final class Numeric extends Step {
        private final int slot;
        private final boolean captured;
        private final Node start;
        private final Node limit;
        private final Node step;
        private final Step body;
        private final Site site;

        Numeric(int slot, boolean captured, Node start, Node limit, Node step, Step body, Site site) {
            this.slot = slot;
            this.captured = captured;
            this.start = start;
            this.limit = limit;
            this.step = step;
            this.body = body;
            this.site = site;
        }

        @Override
        @Nullable Object run(Frame frame) {
            Object first = start.eval(frame);
            Object last = limit.eval(frame);
            Object difference = step.eval(frame);
            double from = check(site, first, "initial value");
            double to = check(site, last, "limit");
            double by = check(site, difference, "step");
            for (double i = from; by > 0 ? i <= to : to <= i; i += by) {
                frame.lua.step();
                if (captured) {
                    frame.slots[slot] = new Cell(LuaNumber.of(i));
                } else {
                    frame.number(slot, i);
                }
                Object result = body.run(frame);
                if (result != null) {
                    return afterLoop(result);
                }
            }
            return null;
        }
    }

    private static double check(Site site, @Nullable Object value, String what) {
        Double number = Values.toNumber(value);
        if (number == null) {
            throw site.error("'for' " + what + " must be a number");
        }
        return number;
    }

    /** A numeric loop with a constant whole start and step, whose variable is only read: {@code for i = 1, n}. */
    static final class Counting extends Step {
        /** With such starts and steps, no loop runs long enough to reach numbers that a double would round. */
        private static final int CONSTANT_MAX = 1024;

        private final int slot;
        private final int start;
        private final Node limit;
        private final int step;
        private final Step body;
        private final Site site;

        Counting(int slot, int start, Node limit, int step, Step body, Site site) {
            this.slot = slot;
            this.start = start;
            this.limit = limit;
            this.step = step;
            this.body = body;
            this.site = site;
        }

        /** Returns whether a number may be the start or the step. -0 may not, because it is no integer. */
        static boolean allows(double number) {
            return Math.abs(number) <= CONSTANT_MAX && Double.compare(number, (int) number) == 0;
        }

        @Override
        @Nullable Object run(Frame frame) {
            double to = check(site, limit.eval(frame), "limit");
            if (Double.isNaN(to)) {
                return null;
            }
            long last = (long) (step > 0 ? Math.floor(to) : Math.ceil(to));
            for (long i = start; step > 0 ? i <= last : last <= i; i += step) {
                frame.lua.step();
                frame.numbers[slot] = i;
                Object result = body.run(frame);
                if (result != null) {
                    return afterLoop(result);
                }
            }
            return null;
        }
    }

    static final class Generic extends Step {
        private final int[] slots;
        private final boolean[] captured;
        private final Node[] values;
        private final boolean lastIsMultiple;
        private final Step body;
        private final Site site;

        Generic(int[] slots, boolean[] captured, Node[] values, boolean lastIsMultiple, Step body, Site site) {
            this.slots = slots;
            this.captured = captured;
            this.values = values;
            this.lastIsMultiple = lastIsMultiple;
            this.body = body;
            this.site = site;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // The two iterators are constants.
        @Nullable Object run(Frame frame) {
            @Nullable Object[] all = Calls.evalAll(frame, values, 0, lastIsMultiple);
            Object function = all.length > 0 ? all[0] : null;
            Object state = all.length > 1 ? all[1] : null;
            Object control = all.length > 2 ? all[2] : null;
            Object result;
            if (function == Iteration.NEXT && state instanceof LuaTable table && control == null) {
                result = walk(frame, table);
            } else if (function == Iteration.NEXT_ITEM && state instanceof LuaTable table && control != null) {
                result = count(frame, table, control);
            } else {
                result = iterate(frame, function, state, control);
            }
            return result == null ? null : afterLoop(result);
        }

        /** Runs a loop over {@code next} like {@link #iterate}, but without a look-up of the last key in each round. */
        private @Nullable Object walk(Frame frame, LuaTable table) {
            int position = -1;
            Object key = null;
            while (true) {
                position = after(table, position, key);
                if (position < 0) {
                    return null;
                }
                key = table.keyAt(position);
                Object result = round(frame, key, table.valueAt(position));
                if (result != null) {
                    return result;
                }
            }
        }

        private int after(LuaTable table, int position, @Nullable Object key) {
            try {
                return table.after(position, key);
            } catch (LuaError error) {
                throw site.leaving(error, null);
            }
        }

        /** Runs a loop over {@code ipairs} like {@link #iterate}, but without calls of the iterator. */
        private @Nullable Object count(Frame frame, LuaTable table, Object control) {
            if (!(control instanceof Double before)) {
                return iterate(frame, Iteration.NEXT_ITEM, table, control);
            }
            for (int i = (int) (double) before + 1; ; i++) {
                Object value = table.get(i);
                if (value == null) {
                    return null;
                }
                Object result = round(frame, LuaNumber.of(i), value);
                if (result != null) {
                    return result;
                }
            }
        }

        private @Nullable Object round(Frame frame, Object key, @Nullable Object value) {
            frame.lua.step();
            set(frame, 0, key);
            if (slots.length > 1) {
                set(frame, 1, value);
                for (int i = 2; i < slots.length; i++) {
                    set(frame, i, null);
                }
            }
            return body.run(frame);
        }

        private void set(Frame frame, int i, @Nullable Object value) {
            frame.slots[slots[i]] = captured[i] ? new Cell(value) : value;
        }

        private @Nullable Object iterate(
                Frame frame, @Nullable Object function, @Nullable Object state, @Nullable Object first) {
            if (!(function instanceof LuaFunction)) {
                LuaFunction handler = Metamethods.callable(frame.lua, function, site, null);
                LuaFunction bound = LuaFunction.of(args -> handler.call(frame.lua, function, args.get(1), args.get(2)));
                return iterate(frame, bound, state, first);
            }
            Object control = first;
            while (true) {
                frame.lua.step();
                @Nullable Object[] results;
                try {
                    results = LuaFunction.all(frame.lua.call(function, state, control));
                } catch (LuaError error) {
                    throw site.leaving(error, null);
                }
                control = results.length == 0 ? null : results[0];
                if (control == null) {
                    return null;
                }
                for (int i = 0; i < slots.length; i++) {
                    set(frame, i, i < results.length ? results[i] : null);
                }
                Object result = body.run(frame);
                if (result != null) {
                    return result;
                }
            }
        }
    }
}
