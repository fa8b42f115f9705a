package dev.torc.script.interpreter;

import org.jspecify.annotations.Nullable;

/** Blocks, {@code if}, {@code return} and {@code break}. */
final class Blocks {
    private Blocks() {}

    static final class Block extends Step {
        private final Step[] steps;

        Block(Step[] steps) {
            this.steps = steps;
        }

        @Override
        @Nullable Object run(Frame frame) {
            for (Step step : steps) {
                Object result = step.run(frame);
                if (result != null) {
                    return result;
                }
            }
            return null;
        }
    }

    static final class If extends Step {
        private final Node[] conditions;
        private final Step[] bodies;
        private final @Nullable Step otherwise;

        If(Node[] conditions, Step[] bodies, @Nullable Step otherwise) {
            this.conditions = conditions;
            this.bodies = bodies;
            this.otherwise = otherwise;
        }

        @Override
        @Nullable Object run(Frame frame) {
            for (int i = 0; i < conditions.length; i++) {
                if (conditions[i].test(frame)) {
                    return bodies[i].run(frame);
                }
            }
            return otherwise == null ? null : otherwise.run(frame);
        }
    }

    static final class Call extends Step {
        private final Node call;

        Call(Node call) {
            this.call = call;
        }

        @Override
        @Nullable Object run(Frame frame) {
            call.evalAll(frame);
            return null;
        }
    }

    static final class Break extends Step {
        @Override
        Object run(Frame frame) {
            return BREAK;
        }
    }

    /** {@code return value}, for an expression that has exactly one. */
    static final class Return extends Step {
        private final Node value;

        Return(Node value) {
            this.value = value;
        }

        @Override
        Object run(Frame frame) {
            Object result = value.eval(frame);
            return result == null ? RETURN_NIL : result;
        }
    }

    /** {@code return f()} */
    static final class ReturnCall extends Step {
        private final Calls call;

        ReturnCall(Calls call) {
            this.call = call;
        }

        @Override
        Object run(Frame frame) {
            Object result = call.evalLast(frame);
            return result == null ? RETURN_NIL : result;
        }
    }

    /** {@code return} with no value or with several. */
    static final class ReturnMany extends Step {
        private final Node[] values;
        private final boolean lastIsMultiple;

        ReturnMany(Node[] values, boolean lastIsMultiple) {
            this.values = values;
            this.lastIsMultiple = lastIsMultiple;
        }

        @Override
        Object run(Frame frame) {
            return Calls.evalAll(frame, values, 0, lastIsMultiple);
        }
    }
}
