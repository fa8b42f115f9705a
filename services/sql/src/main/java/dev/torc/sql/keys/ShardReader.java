package dev.torc.sql.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Finds the keys of one query, one shard after the other. It pauses to keep the query's rate. */
public final class ShardReader implements KeySource {
    private static final int BATCH_MAX = 1000;
    private static final int BATCHES_PER_SECOND_MIN = 10;

    private final Shards shards;
    private final int keysPerSecond;
    private final int batchSize;
    private long nextBatchNanos = System.nanoTime();

    public ShardReader(Shards shards, Limits limits) {
        this.shards = shards;
        this.keysPerSecond = limits.keysPerSecond();
        this.batchSize = Math.clamp(keysPerSecond / BATCHES_PER_SECOND_MIN, 1, BATCH_MAX);
    }

    @Override
    public Cursor open(Selection selection) throws IOException {
        return new Walk(selection, shards.owners());
    }

    private void awaitTurn(int keys) throws InterruptedIOException {
        try {
            TimeUnit.NANOSECONDS.sleep(nextBatchNanos - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        nextBatchNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(keys) / keysPerSecond;
    }

    private final class Walk implements Cursor {
        private final Selection selection;
        private final List<Node> owners;
        private final Deque<Node> shardsLeft = new ArrayDeque<>();
        private final Map<Node, List<byte[]>> namesLeft = new LinkedHashMap<>();
        private String position = "0";
        private @Nullable Batch batch;

        Walk(Selection selection, List<Node> owners) {
            this.selection = selection;
            this.owners = owners;
            Set<String> names = selection.names();
            if (names == null) {
                int slot = selection.narrowest().slot();
                shardsLeft.addAll(slot < 0 ? new LinkedHashSet<>(owners) : Set.of(owners.get(slot)));
                return;
            }
            for (String name : names) {
                byte[] key = name.getBytes(UTF_8);
                namesLeft
                        .computeIfAbsent(owners.get(Slots.of(key)), _ -> new ArrayList<>())
                        .add(key);
            }
            shardsLeft.addAll(namesLeft.keySet());
        }

        @Override
        public @Nullable List<Entry> next() throws IOException {
            try {
                return read();
            } catch (RefusedException e) {
                throw e.isForTheMoment() ? new IOException(e.getMessage() + ": run the query again", e) : e;
            }
        }

        private @Nullable List<Entry> read() throws IOException {
            if (batch == null || batch.isDone()) {
                Node shard = shardsLeft.peekFirst();
                if (shard == null) {
                    requireSameOwners();
                    return null;
                }
                List<byte[]> names = namesLeft.get(shard);
                batch = new Batch(shards, shard, selection, names == null ? scan(shard) : take(names));
            }
            return batch.next();
        }

        /** A scan may miss the keys of a slot that has moved, or see them twice. */
        private void requireSameOwners() throws IOException {
            if (selection.names() == null && !owners.equals(shards.owners())) {
                throw new IOException("slots changed their primary while they were read: run the query again");
            }
        }

        private List<byte[]> take(List<byte[]> names) throws IOException {
            List<byte[]> first = names.subList(0, Math.min(batchSize, names.size()));
            List<byte[]> taken = List.copyOf(first);
            first.clear();
            if (names.isEmpty()) {
                shardsLeft.removeFirst();
            }
            awaitTurn(taken.size());
            return taken;
        }

        private List<byte[]> scan(Node shard) throws IOException {
            awaitTurn(batchSize);
            byte[][] scan = Shards.command(
                    "SCAN", position, "MATCH", selection.narrowest().glob(), "COUNT", batchSize);
            RespValue reply = shards.run(shard, List.<byte[][]>of(scan)).getFirst();
            position = reply.item(0).text();
            if (position.equals("0")) {
                shardsLeft.removeFirst();
            }
            List<byte[]> keys = new ArrayList<>();
            for (RespValue key : reply.item(1).items()) {
                keys.add(requireNonNull(key.bytes()));
            }
            return keys;
        }
    }
}
