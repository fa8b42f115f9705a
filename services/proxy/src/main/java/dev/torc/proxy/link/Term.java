package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import org.jspecify.annotations.Nullable;

/**
 * The writes that a node has acknowledged to one event loop while it was primary without interruption. A term ends
 * either with a successor that provably has all of them, or as lost.
 */
public final class Term {
    private enum State {
        OPEN,
        HANDING_OVER,
        HANDED_OVER,
        LOST
    }

    private final NodeAddress node;
    private State state = State.OPEN;
    private @Nullable Term successor;

    Term(NodeAddress node) {
        this.node = node;
    }

    public NodeAddress node() {
        return node;
    }

    /** Returns the last term that has inherited these writes, which may be this one. */
    public Term latest() {
        Term term = this;
        while (term.successor != null) {
            term = term.successor;
        }
        return term;
    }

    public boolean isHandingOver() {
        return state == State.HANDING_OVER;
    }

    /** Whether the writes may be lost. */
    public boolean isLost() {
        return state == State.LOST;
    }

    /** Ends the term as lost, because its node may have restarted. A handover finds that out by itself. */
    public void connectionBroke() {
        if (!isHandingOver()) {
            lose();
        }
    }

    boolean isOver() {
        return state == State.HANDED_OVER || state == State.LOST;
    }

    void beginHandover() {
        state = State.HANDING_OVER;
    }

    void handOverTo(Term next) {
        if (isHandingOver()) {
            state = State.HANDED_OVER;
            successor = next;
        }
    }

    void lose() {
        if (!isOver()) {
            state = State.LOST;
        }
    }
}
