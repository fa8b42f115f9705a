package dev.torc.commands.execution;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandSpec;

/**
 * Tracks which commands may skip checks in the running batch. One per event loop.
 *
 * <p>Most checks do not depend on a command's arguments: the server's role, its disk, the client's modes, the features
 * that watch each command. A {@linkplain CommandRegistry#isShort short} command that has passed them all therefore
 * opens the fast path for later ones with the same name, which skip each check that said {@link Verdict#RUN_REPEATS}.
 * Any command that is not short closes it, because it may take long or change those answers. So does the end of the
 * batch.
 *
 * <p>The commands of a script are such a batch too, with their own fast path.
 *
 * <p>Another thread may change an answer meanwhile. That also happens between any command's check and its lock, so
 * whoever needs an exact moment waits for the loops' turns to end. What must hold under a lock is still checked there.
 */
final class FastPath {
    /** For each command, the value of {@link #closings} when it was opened. */
    private final long[] opened;

    /** For each open command, its {@link Admission#checksOfRepeats}. */
    private final long[] checks;

    private long closings = 1;

    FastPath(CommandRegistry registry) {
        this.opened = new long[registry.table().indexLimit()];
        this.checks = new long[opened.length];
    }

    boolean isOpenFor(CommandSpec spec) {
        return opened[spec.index()] == closings;
    }

    long checksFor(CommandSpec spec) {
        return checks[spec.index()];
    }

    void openFor(CommandSpec spec, long remainingChecks) {
        checks[spec.index()] = remainingChecks;
        opened[spec.index()] = closings;
    }

    void close() {
        closings++;
    }
}
