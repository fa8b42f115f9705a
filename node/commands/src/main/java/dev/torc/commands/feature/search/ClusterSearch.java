package dev.torc.commands.feature.search;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.SearchException;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One search of a whole cluster, on the node that its client has asked. The primaries find their parts
 * ({@link ShardSearch}), and a worker here merges them. No thread waits for a shard.
 */
final class ClusterSearch<P> implements AllShards.Gatherer {
    /** Most keys in one TORC USED, which runs on an event loop. */
    private static final int USED_KEYS_MAX = 500;

    /** What is done with parts of the type {@code P}. It ends with {@link #finish}, or else with {@link #fail}. */
    interface Job<P> {
        /** Finds this server's part, on a worker. */
        P own();

        P decode(byte[] part);

        P merge(P one, P other);

        /** Takes the part of all shards, on a worker. */
        void finish(P all);

        /** Takes what any step has thrown, on any thread. */
        void fail(Throwable problem);
    }

    private final SearchOrigin origin;
    private final Deadline deadline;
    private final Job<P> job;

    private ClusterSearch(SearchOrigin origin, Deadline deadline, Job<P> job) {
        this.origin = origin;
        this.deadline = deadline;
        this.job = job;
    }

    /** Begins a job, on a worker. If this server is the only shard, it also ends the job there. */
    static <P> void run(SearchOrigin origin, Deadline deadline, Job<P> job) {
        ClusterSearch<P> search = new ClusterSearch<>(origin, deadline, job);
        search.guarded(hasAllSlots(origin.began()) && search.canVouch() ? search::searchAlone : search::askShards);
    }

    private boolean canVouch() {
        return ShardSearch.obstacle(origin.server(), origin.began()) == null;
    }

    private static boolean hasAllSlots(ClusterView view) {
        ClusterView.Shard mine = view.myShard();
        return mine != null
                && view.slots(view.shards().indexOf(mine))
                        .equals(List.of(new ClusterView.SlotRange(0, Slots.COUNT - 1)));
    }

    private void searchAlone() {
        P own = job.own();
        if (canVouch()) {
            job.finish(own);
        } else {
            askShards();
        }
    }

    private void askShards() {
        long limitMs = Math.max(1, Math.ceilDiv(deadline.leftNs(), 1_000_000));
        origin.server()
                .replication()
                .allShards()
                .gather(origin.loop(), ShardSearch.command(origin, limitMs), limitMs, this);
    }

    @Override
    public CompletionStage<?> answered(List<byte[]> replies) {
        CompletableFuture<?> merged = new CompletableFuture<>();
        try {
            origin.workers().execute(() -> {
                guarded(() -> job.finish(merge(replies)));
                merged.complete(null);
            });
        } catch (SearchException e) {
            job.fail(e);
            merged.complete(null);
        }
        return merged;
    }

    /** Decodes one part at a time, so that only two are in memory beside their bytes. */
    private P merge(List<byte[]> replies) {
        P all = job.decode(replies.getFirst());
        for (byte[] reply : replies.subList(1, replies.size())) {
            all = job.merge(all, job.decode(reply));
        }
        return all;
    }

    @Override
    public void failed(String error) {
        job.fail(new SearchException(error));
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            job.fail(e);
        }
    }

    /** Counts keys as used, each on its shard's primary. Does not wait for other nodes. */
    static void touch(ServerState server, List<String> keys) {
        ClusterView view = Objects.requireNonNull(server.cluster()).view();
        IdentityHashMap<ClusterView.Shard, List<String>> byShard = new IdentityHashMap<>();
        for (String key : keys) {
            ClusterView.Shard owner = view.owner(server.keyspace().homes().ofLatin1(StoredIndexes.DB, key));
            if (owner != null) {
                byShard.computeIfAbsent(owner, _ -> new ArrayList<>()).add(key);
            }
        }
        byShard.forEach((shard, its) -> {
            if (shard.primary().id().equals(view.myself().id())) {
                SearchState.of(server).indexes().touch(its);
                return;
            }
            for (int from = 0; from < its.size(); from += USED_KEYS_MAX) {
                List<String> command = new ArrayList<>(List.of("TORC", "USED"));
                command.addAll(its.subList(from, Math.min(its.size(), from + USED_KEYS_MAX)));
                server.replication().allShards().hint(view, shard, command);
            }
        });
    }
}
