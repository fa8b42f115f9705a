package dev.torc.proxy.client;

import java.util.concurrent.TimeUnit;

/**
 * Holds a client's write to all shards until the topology has been refreshed. Commands on keys learn of a new shard
 * from a redirect, but a flush would skip it and still reply OK. While the topology is only a guess, reads of all
 * shards are held too.
 */
final class ShardCheck {
    static final String NO_TOPOLOGY = "cannot get the topology; see the proxy's log";
    static final String FAILURE = "not executed: " + NO_TOPOLOGY;

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    enum Result {
        /** The client waits, and the command must be repeated. */
        PENDING,
        CONFIRMED,
        FAILED
    }

    private final ClientLoop loop;
    private final Client client;
    private Result result = Result.PENDING;

    /** When the current check gives up. Commands that are pipelined behind a failed check share its deadline. */
    private long deadlineNs;

    private boolean hasFailed;

    ShardCheck(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
    }

    /** Begins a check, or returns the result of the one that has ended. */
    Result result() {
        if (result != Result.PENDING) {
            return result;
        }
        if (!isNeeded()) {
            return Result.CONFIRMED;
        }
        client.waitForNode();
        if (!hasFailed) {
            deadlineNs =
                    loop.nowNs() + TimeUnit.MILLISECONDS.toNanos(loop.settings().patienceMs());
        }
        refresh();
        return Result.PENDING;
    }

    /** Discards the result, even if the repeated command was held up or refused before it could use it. */
    void forget() {
        result = Result.PENDING;
    }

    /** Gives the next check the full patience. Called when the client has no further command waiting. */
    void pipelineEnded() {
        hasFailed = false;
    }

    private boolean isNeeded() {
        return loop.placement().isCluster() || loop.placement().isGuess();
    }

    private void refresh() {
        loop.proxy().refreshTopology(isCurrent -> loop.eventLoop().execute(() -> refreshed(isCurrent)));
    }

    private void refreshed(boolean isCurrent) {
        boolean isConfirmed = isCurrent || !isNeeded();
        if (!isConfirmed && loop.nowNs() - deadlineNs < 0) {
            loop.later(RETRY_NS, this::refresh);
        } else {
            result = isConfirmed ? Result.CONFIRMED : Result.FAILED;
            hasFailed = !isConfirmed;
            client.nodeIsReady();
        }
    }
}
