package dev.torc.commands.execution;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandSpec;

/**
 * Tracks which commands may skip checks in the running batch. One per event loop.
 *
 * <p>Most checks do not depend on a command's arguments: the server's role, its disk, the client's modes, the features
 * that watch each command. A command that {@linkplain CommandRegistry#usesOnlyKeys uses only keys} and has passed them
 * all therefore opens the fast path for later ones with the same name, which skip each check that said
 * {@link Verdict#RUN_REPEATS}. Any other command closes it, because it may change those answers. So do a command that
 * has taken long, the end of the batch, a pause, and a feature that is switched on.
 *
 * <p>The commands of a script are such a batch too. Their own fast path is only for {@linkplain CommandRegistry#isShort
 * short} ones.
 *
 * <p>Another thread may change an answer meanwhile. That also happens between any command's check and its lock, so
 * whoever needs an exact moment waits for the loops' turns to end. What must hold under a lock is still checked there.
 */
final class FastPath {
    private final ServerState server;

    /** For each command, {@link #closings} plus the server's feature version when it was opened. Both only grow. */
    private final long[] opened;

    /** For each open command, its {@link Admission#checksOfRepeats}. */
    private final long[] checks;

    private long closings = 1;

    FastPath(ServerState server) {
        this.server = server;
        this.opened = new long[server.commands().table().indexLimit()];
        this.checks = new long[opened.length];
    }

    boolean isOpenFor(CommandSpec spec) {
        return opened[spec.index()] == closings + server.featureVersion();
    }

    long checksFor(CommandSpec spec) {
        return checks[spec.index()];
    }

    /** Opens the path for the command that has just been admitted. */
    void openFor(CommandSpec spec, Admission admission) {
        checks[spec.index()] = admission.checksOfRepeats();
        opened[spec.index()] = closings + admission.featureVersion();
    }

    void close() {
        closings++;
    }
}
