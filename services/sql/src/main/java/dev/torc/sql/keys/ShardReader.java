package dev.torc.sql.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.KeyScan;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the keys of one query, one shard after the other. It pauses to keep the query's rate. */
public final class ShardReader implements KeySource {
    private static final int BATCH_MAX = 1000;
    private static final int BATCHES_PER_SECOND_MIN = 10;

    private final Shards shards;
    private final RateLimit rate;
    private final int batchSize;

    public ShardReader(Shards shards, Limits limits) {
        this.shards = shards;
        this.rate = new RateLimit(limits.keysPerSecond());
        this.batchSize = Math.clamp(limits.keysPerSecond() / BATCHES_PER_SECOND_MIN, 1, BATCH_MAX);
    }

    @Override
    public Cursor open(Selection selection) throws IOException {
        return new Walk(selection, shards.owners());
    }

    private final class Walk implements Cursor {
        private final Selection selection;
        private final SlotMap owners;
        private final KeyScan scan;
        private final SequencedMap<Node, List<byte[]>> namesLeft = new LinkedHashMap<>();
        private @Nullable Batch batch;

        Walk(Selection selection, SlotMap owners) {
            this.selection = selection;
            this.owners = owners;
            Set<String> names = selection.names();
            int database = Objects.requireNonNullElse(shards.database(), 0);
            boolean tagTellsShard =
                    !owners.homes().hasRules(database) || owners.homes().isWhole(database);
            int slot = tagTellsShard ? selection.narrowest().slot() : -1;
            List<Node> scanned = slot < 0 ? owners.primaries() : List.of(owners.primary(shards.database(), slot));
            scan = new KeyScan(
                    names == null ? scanned : List.of(),
                    selection.narrowest().glob().getBytes(UTF_8),
                    shards::call);
            for (String name : names == null ? Set.<String>of() : names) {
                byte[] key = name.getBytes(UTF_8);
                namesLeft
                        .computeIfAbsent(owners.primaryOf(shards.database(), key), _ -> new ArrayList<>())
                        .add(key);
            }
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
                if (scan.isDone() && namesLeft.isEmpty()) {
                    requireSameOwners();
                    return null;
                }
                Node shard = scan.isDone() ? namesLeft.firstEntry().getKey() : scan.node();
                List<byte[]> names = namesLeft.get(shard);
                rate.take(names == null ? batchSize : Math.min(batchSize, names.size()));
                batch = new Batch(shards, shard, selection, names == null ? scan.next(batchSize) : take(names));
            }
            return batch.next();
        }

        /** A scan may miss keys that have moved, or see them twice. */
        private void requireSameOwners() throws IOException {
            if (selection.names() == null && !owners.placesKeysLike(shards.owners())) {
                throw new IOException("slots changed their primary while they were read: run the query again");
            }
        }

        private List<byte[]> take(List<byte[]> names) throws IOException {
            List<byte[]> first = names.subList(0, Math.min(batchSize, names.size()));
            List<byte[]> taken = List.copyOf(first);
            first.clear();
            if (names.isEmpty()) {
                namesLeft.pollFirstEntry();
            }
            return taken;
        }
    }
}
