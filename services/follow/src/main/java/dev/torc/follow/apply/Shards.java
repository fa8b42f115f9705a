package dev.torc.follow.apply;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.SlotMap;
import dev.torc.nodes.Work;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The shards that take part in one reading. They work side by side. One that fails, or is much slower than another, is
 * left out for the rest of the reading. Nothing is kept for it: its marks say where it must go on, and the log has the
 * rest.
 */
final class Shards implements AutoCloseable {
    /** How long the others wait for a shard after the first one has done its work. */
    private static final int LATE_SECONDS = 2;

    /** Work for one shard. */
    @FunctionalInterface
    interface Task {
        void run(Shard shard) throws IOException;
    }

    private final SlotMap map;
    private final MissingShards missing;
    private final List<Shard> present = new ArrayList<>();

    private Shards(SlotMap map, MissingShards missing) {
        this.map = map;
        this.missing = missing;
    }

    /** Connects to all primaries that answer, and reads their marks. */
    static Shards open(Cluster cluster, String source, MissingShards missing) throws IOException {
        Shards shards = new Shards(missing.beginReading(), missing);
        try {
            shards.map.primaries().forEach(node -> shards.present.add(new Shard(cluster, shards.map, node, source)));
            shards.each(Shard::open);
            SlotSet unserved = shards.present.stream().map(Shard::slots).reduce(SlotSet.ALL, SlotSet::without);
            if (missing.isEmpty() && !unserved.isEmpty()) {
                throw new ChangedException("slots have just moved");
            }
            return shards;
        } catch (IOException e) {
            shards.close();
            throw e;
        }
    }

    boolean isCluster() {
        return map.isCluster();
    }

    List<Shard> all() {
        return List.copyOf(present);
    }

    /** Returns the shards for which it is not worth reading the log again: the others would wait too long. */
    List<Shard> farBehind() {
        Marks newest = present.stream()
                .map(Shard::marks)
                .max(Comparator.comparingLong(Marks::heardMs))
                .orElseThrow();
        return present.stream()
                .filter(shard -> !shard.marks().log().equals(newest.log())
                        || newest.heardMs() - shard.marks().heardMs() > MissingShards.CATCH_UP.toMillis())
                .toList();
    }

    /** Returns how far all shards are, but for those that are {@link #farBehind}. */
    Marks lowest() {
        List<Shard> farBehind = farBehind();
        return present.stream()
                .filter(shard -> !farBehind.contains(shard))
                .map(Shard::marks)
                .reduce(Marks::lowest)
                .orElseThrow();
    }

    /** Returns the lowest time in the marks of the shards that take part. */
    long heardMs() {
        return present.stream()
                .mapToLong(shard -> shard.marks().heardMs())
                .min()
                .orElseThrow();
    }

    /**
     * Runs a task for each shard, and leaves out those at which it fails.
     *
     * @throws IOException if no shard is left; a {@link ChangedException} if the reading must begin again
     */
    void each(Task task) throws IOException {
        CompletionService<Shard> tasks = new ExecutorCompletionService<>(Thread::startVirtualThread);
        IdentityHashMap<Future<Shard>, Shard> running = new IdentityHashMap<>();
        for (Shard shard : present) {
            running.put(tasks.submit(() -> run(task, shard)), shard);
        }
        try {
            await(tasks, running);
        } catch (InterruptedException e) {
            throw Work.interrupted();
        } finally {
            running.keySet().forEach(late -> late.cancel(true));
        }
        for (Shard late : running.values()) {
            leaveOut(late, new IOException(late + ": no answer within " + LATE_SECONDS + " seconds after the others"));
        }
        missing.watch(map, present.getFirst().primary());
    }

    private static Shard run(Task task, Shard shard) throws IOException {
        task.run(shard);
        return shard;
    }

    /** Removes the tasks that end in time. */
    private void await(CompletionService<Shard> tasks, IdentityHashMap<Future<Shard>, Shard> running)
            throws IOException, InterruptedException {
        Long endNs = null;
        while (!running.isEmpty()) {
            Future<Shard> done =
                    endNs == null ? tasks.take() : tasks.poll(endNs - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (done == null) {
                return;
            }
            Shard shard = Objects.requireNonNull(running.remove(done));
            try {
                done.get();
                endNs = Objects.requireNonNullElse(endNs, System.nanoTime() + TimeUnit.SECONDS.toNanos(LATE_SECONDS));
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof IOException why)) {
                    throw new IllegalStateException("a task for " + shard + " has failed", e);
                }
                leaveOut(shard, why);
            }
        }
    }

    private void leaveOut(Shard shard, IOException why) throws IOException {
        shard.close();
        present.remove(shard);
        if (why instanceof ChangedException || present.isEmpty()) {
            throw why;
        }
        missing.add(shard.primary(), why);
    }

    @Override
    public void close() {
        missing.endReading();
        present.forEach(Shard::close);
    }
}
