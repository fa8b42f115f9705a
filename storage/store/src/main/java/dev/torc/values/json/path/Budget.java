package dev.torc.values.json.path;

import dev.torc.values.json.Document;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import dev.torc.values.opaque.DamagedValueException;

/**
 * Bounds the work and the recursion of one search. A step is about the work of visiting one node.
 *
 * <p>A search may read its document several times over, but not once for each node. So the budget grows with the
 * document, and a costly path on a small document is refused soon. Only a search that has used up the base pays for
 * measuring the document.
 */
final class Budget {
    static final long BASE_STEPS = 4_000_000;
    static final int STEPS_PER_NODE = 24;
    static final int STEPS_PER_STRING_BYTE = 2;
    static final long STEPS_MAX = 1 << 29;

    /** So many bytes are copied or compared in one step. */
    private static final int BYTES_PER_STEP = 32;

    /** A look-up passes the children before the wanted one on its page, so many in a step. */
    private static final int CHILDREN_PER_STEP = 32;

    private static final int LOOK_UP_STEPS_MAX = 16;

    private final Nodes document;
    private final PathWork work;
    private int depth;

    Budget(Nodes document, PathWork work) {
        this.work = work;
        this.document = document;
    }

    void spend(long steps) {
        work.spent += steps;
        if (work.spent > work.allowed) {
            extendOrRefuse();
        }
    }

    void spendOnBytes(int bytes) {
        spend(bytes / BYTES_PER_STEP);
    }

    /** Pays for finding one child by its name or index. */
    void spendOnLookUp(long container) {
        spend(Math.min(document.size(container) / CHILDREN_PER_STEP, LOOK_UP_STEPS_MAX));
    }

    /** Takes a step into a child. {@link #leave} takes it back. */
    void enter() {
        spend(1);
        checkDepth(++depth);
    }

    void leave() {
        depth--;
    }

    private void extendOrRefuse() {
        if (work.claimAllowance()) {
            allowFor(document.root(), 0);
            work.allowed = Math.min(work.allowed, STEPS_MAX);
        }
        if (work.spent > work.allowed) {
            throw new JsonException("path takes too much work (expected: at most " + work.allowed
                    + " steps for this command); use fewer '..', filters or regular expressions");
        }
    }

    private void allowFor(long node, int level) {
        checkDepth(level);
        work.allowed += STEPS_PER_NODE;
        switch (document.kind(node)) {
            case STRING -> work.allowed += (long) STEPS_PER_STRING_BYTE * document.size(node);
            case ARRAY, OBJECT ->
                document.forEach(node, 0, (_, child) -> {
                    allowFor(child, level + 1);
                    return work.allowed < STEPS_MAX;
                });
            default -> {}
        }
    }

    private static void checkDepth(int level) {
        if (level > Document.DEPTH_MAX) {
            throw new DamagedValueException(
                    "JSON nested too deeply (expected: at most " + Document.DEPTH_MAX + " levels)");
        }
    }
}
