package dev.torc.script.interpreter;

import org.jspecify.annotations.Nullable;

/**
 * A long chain such as {@code a + b + c + ...}, cut into pieces that run one after the other. Each piece finds the
 * result of the one before in a slot. So the chain needs no more stack than one piece.
 */
final class Chain extends Node {
    private final Node[] pieces;
    private final int slot;

    Chain(Node[] pieces, int slot) {
        this.pieces = pieces;
        this.slot = slot;
    }

    @Override
    @Nullable Object compute(Frame frame) {
        for (Node piece : pieces) {
            frame.slots[slot] = piece.eval(frame);
        }
        return frame.slots[slot];
    }
}
