package dev.torc.values.json.path;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The work that one command has spent on paths, over all of its keys and arguments. Each document raises the limit
 * once, however often the command names it. Not thread-safe.
 */
public final class PathWork {
    long allowed = Budget.BASE_STEPS;
    long spent;

    private @Nullable Set<Long> measured;
    private long document;

    /** Tells which document the next paths search, by a number that no other document of the command has. */
    public void select(long id) {
        document = id;
    }

    /** Begins another command. */
    public void reset() {
        allowed = Budget.BASE_STEPS;
        spent = 0;
        measured = null;
    }

    /** Returns true only for the first call with the selected document. */
    boolean claimAllowance() {
        if (measured == null) {
            measured = new HashSet<>();
        }
        return measured.add(document);
    }
}
