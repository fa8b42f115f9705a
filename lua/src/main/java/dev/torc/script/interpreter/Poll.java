package dev.torc.script.interpreter;

import org.jspecify.annotations.Nullable;

/**
 * Lets the budget stop a script before an expression. The compiler puts one around every few expressions, because a
 * long text without any loop or call may take long, too: each of its operators may go through a large value.
 */
final class Poll extends Node {
    private final Node inner;

    Poll(Node inner) {
        this.inner = inner;
    }

    @Override
    @Nullable Object compute(Frame frame) {
        frame.lua.poll();
        return inner.eval(frame);
    }

    @Override
    @Nullable Object evalAll(Frame frame) {
        frame.lua.poll();
        return inner.evalAll(frame);
    }

    @Override
    boolean test(Frame frame) {
        frame.lua.poll();
        return inner.test(frame);
    }
}
