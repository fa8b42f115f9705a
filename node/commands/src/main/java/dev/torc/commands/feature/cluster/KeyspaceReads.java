package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Wait;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.state.StateKey;
import java.util.Set;

/**
 * Keeps SCAN, KEYS, RANDOMKEY and DBSIZE fresh at a replica with {@link LocalReads}. They name no slot, so they cannot
 * be redirected. Instead they wait until the replica has every committed write, and their replies wait until all that
 * it has is committed. One per event loop.
 */
public final class KeyspaceReads {
    private static final StateKey<Call, KeyspaceReads> KEY = new StateKey<>(KeyspaceReads::new);
    private static final Set<String> COMMANDS = Set.of("scan", "keys", "randomkey", "dbsize");
    private static final long WAIT_MS = 2_000;
    private static final Verdict NOT_CURRENT =
            Verdict.refuse("TRYAGAIN this replica cannot confirm that it is current; retry, or ask its primary");

    private final Call call;
    private final LocalReads reads;
    private boolean hasAny;

    private KeyspaceReads(Call call) {
        this.call = call;
        this.reads = LocalReads.of(call.server());
    }

    public static KeyspaceReads of(Call call) {
        return call.states().get(KEY);
    }

    /** Admits the call's command. */
    public Verdict check(ClusterView view, boolean mayWait) {
        if (view.isPrimary()
                || !reads.isOnFor(call.client())
                || view.myShard() == null
                || !COMMANDS.contains(call.spec().fullName())) {
            return Verdict.RUN;
        }
        Verdict verdict = reads.holdsLease() ? Verdict.RUN : mayWait ? awaitWatermark() : NOT_CURRENT;
        hasAny |= verdict instanceof Verdict.Run;
        return verdict;
    }

    /** A watermark that is younger than the request proves as much as a lease. */
    private Verdict awaitWatermark() {
        ServerState server = call.server();
        Wait<Long> wait = Wait.find(call.client(), this);
        if (wait == null) {
            wait = Wait.begin(call.client(), this, server.nanoTime()).timeout(WAIT_MS, server::nanoTime);
        }
        long arrivedNs = wait.state();
        if (!reads.waiting().await(wait, () -> reads.hasWritesUpTo(arrivedNs))) {
            return Verdict.WAIT;
        }
        return reads.hasWritesUpTo(arrivedNs) ? Verdict.RUN : NOT_CURRENT;
    }

    /** Returns whether such a read was admitted since the last call. Its reply must wait for a commit. */
    public boolean takeAny() {
        boolean hadAny = hasAny;
        hasAny = false;
        return hadAny;
    }
}
