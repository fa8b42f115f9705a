package dev.torc.search.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.search.document.Document;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Metric;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.store.ChangeReplay;
import dev.torc.store.EntryMoves;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.WaitingPatterns;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares searches with a plain scan after random changes, on a primary and on a replica whose clock differs. */
@Large
class IndexModelTest {
    private static final String FIELDS =
            "SCHEMA colour TAG INDEXMISSING price NUMERIC text TEXT v VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC L2";
    private static final String[] DEFINITIONS = {
        "all PREFIX 2 {a} b: " + FIELDS,
        "some PREFIX 1 b:1 " + FIELDS,
        "json ON JSON SCHEMA $.colour AS colour TAG INDEXMISSING $.price AS price NUMERIC $.text AS text TEXT"
                + " $.v AS v VECTOR FLAT 6 TYPE FLOAT32 DIM 3 DISTANCE_METRIC L2"
    };
    private static final List<String> FILTERS = List.of(
            "*",
            "@colour:{red}",
            "-@colour:{red}",
            "ismissing(@colour)",
            "@price:[20 60] -@colour:{blue}",
            "cats | @price:[90 +inf]",
            "\"cat dog\"",
            "@v:[VECTOR_RANGE 0.2 $v]=>{$YIELD_DISTANCE_AS: d}");

    static List<Integer> seeds() {
        return Effort.of(List.of(1, 2), List.of(1, 2, 3, 4, 5, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void agreesWithAScan(int seed) {
        try (Run run = new Run(seed, seed % 2 == 0 ? 40 : 1_000)) {
            for (int step = 0; step < 12_000; step++) {
                run.step("seed " + seed + ", step " + step);
            }
            run.end();
        }
    }

    private static final class Run implements AutoCloseable {
        private final Random random;
        private final int names;
        private final ManualUpkeep upkeep = new ManualUpkeep();
        private final IndexedStore primary;
        private final IndexedStore replica;
        private long found;

        Run(int seed, int names) {
            this.random = new Random(seed);
            this.names = names;
            primary = new IndexedStore(seed, upkeep);
            replica = new IndexedStore(~seed, upkeep);
            replica.keyspace.hold(Keyspace.Hold.REPLICA, true);
            Key key = new Key();
            primary.keyspace.sink(change -> ChangeReplay.apply(replica.keyspace, change, key, replica.nowMs));
            for (IndexedStore store : List.of(primary, replica)) {
                store.limit(64 << 20, EvictionPolicy.ALLKEYS_RANDOM);
                store.keyspace.patterns(new KeysThatEndIn7());
                store.define(DEFINITIONS);
            }
        }

        void step(String where) {
            int choice = random.nextInt(1_000);
            if (choice < 760) {
                write(name());
            } else if (choice < 830) {
                upkeep.run(random.nextInt(12));
            } else if (choice < 880) {
                endEntries();
            } else if (choice < 890) {
                disturb();
            } else {
                compare(random.nextBoolean() ? primary : replica, where);
            }
        }

        private String name() {
            return pick("{a}", "b:", "b:", "c:") + random.nextInt(names);
        }

        private String pick(String... choices) {
            return choices[random.nextInt(choices.length)];
        }

        private float[] vector() {
            return new float[] {random.nextFloat(), random.nextFloat(), random.nextFloat()};
        }

        private String valueOf(String field) {
            return switch (field) {
                case "colour" -> pick("red", "blue", "green");
                case "price" -> String.valueOf(random.nextInt(100));
                case "v" -> IndexedStore.blob(vector());
                default -> pick("cat dog", "dog cat", "cats", "bird");
            };
        }

        private void write(String name) {
            String field = pick("colour", "price", "text", "v", "other");
            long soonMs = primary.nowMs + random.nextInt(300);
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3, 4 -> writeHash(0, name);
                case 5, 6 -> {
                    float[] v = vector();
                    primary.json(
                            name,
                            "{\"colour\":\"%s\",\"price\":%s,\"text\":\"%s\",\"v\":[%s,%s,%s]}"
                                    .formatted(valueOf("colour"), valueOf("price"), valueOf("text"), v[0], v[1], v[2]));
                }
                case 7 -> primary.edit(name, hash -> IndexedStore.put(hash, field, valueOf(field), Long.MAX_VALUE));
                case 8, 9 -> primary.edit(name, hash -> IndexedStore.put(hash, field, valueOf(field), soonMs));
                case 10 ->
                    primary.edit(name, hash -> {
                        try (NativeBuffer bytes = NativeBuffer.copyOf(field)) {
                            hash.remove(bytes.address(), field.length());
                        }
                    });
                case 11 -> primary.expire(name, random.nextBoolean() ? soonMs : Record.NEVER);
                case 12 -> primary.tag(name, "t" + random.nextInt(5));
                case 13 -> primary.delete(name);
                case 14 -> move(name);
                default -> {
                    switch (random.nextInt(3)) {
                        case 0 -> primary.string(name, "text");
                        case 1 -> primary.hash(name, "price", "no number", "colour", "red");
                        default -> writeHash(1, name);
                    }
                }
            }
        }

        private void writeHash(int db, String name) {
            List<String> fields = new ArrayList<>();
            for (String field : List.of("colour", "price", "text", "v")) {
                if (random.nextInt(8) > 0) {
                    fields.addAll(List.of(field, valueOf(field)));
                }
            }
            // Such a hash has nodes, which RENAME and MOVE do not copy.
            for (int i = random.nextInt(10) == 0 ? 200 : 1; i > 0; i--) {
                fields.addAll(List.of("padding " + i, "x".repeat(60)));
            }
            primary.hash(
                    db, name, random.nextBoolean() ? Record.HASH : Record.EXPIRING_HASH, fields.toArray(String[]::new));
        }

        /** Renames a key within its hash slot, or moves it to the other database. */
        private void move(String name) {
            String target = name.startsWith("{a}") ? "{a}" + random.nextInt(names) : name;
            int from = target.equals(name) ? random.nextInt(2) : 0;
            int to = target.equals(name) ? 1 - from : 0;
            primary.locked(name, (partition, key) -> {
                long record = partition.find(from, key, primary.nowMs, Partition.Access.WRITE);
                try (KeyBuffer buffer = new KeyBuffer(primary.keyspace.hasher())) {
                    if (record != 0) {
                        EntryMoves.move(partition, from, key, record, to, buffer.set(target), primary.nowMs);
                    }
                }
            });
        }

        private void endEntries() {
            Keyspace keyspace = primary.keyspace;
            switch (random.nextInt(6)) {
                case 0, 1 -> {
                    primary.nowMs += random.nextInt(100);
                    replica.nowMs = primary.nowMs + random.nextInt(-100, 200);
                }
                case 2 -> keyspace.expireSome(random.nextInt(keyspace.partitions()), primary.nowMs, 1_000);
                case 3 -> primary.invalidate("t" + random.nextInt(5));
                case 4 -> sweepDeadEntries(random.nextBoolean() ? primary : replica);
                default -> {
                    keyspace.memory().maxmemory(primary.usedBytes() - 500);
                    keyspace.memory().evictSome(3, primary.nowMs, random::nextLong);
                    keyspace.memory().maxmemory(64 << 20);
                }
            }
        }

        private static void sweepDeadEntries(IndexedStore store) {
            store.keyspace.invalidations().sweeps().sweepSoon();
            store.keyspace.invalidations().tidy(store.nowMs);
            for (int i = 0; i < store.keyspace.partitions(); i++) {
                Partition partition = store.keyspace.partition(i);
                partition.lock();
                partition.tags().sweep(Integer.MAX_VALUE);
                partition.unlock();
            }
        }

        private void disturb() {
            Keyspace keyspace = primary.keyspace;
            switch (random.nextInt(12)) {
                case 0 -> primary.withAllLocked(() -> keyspace.flush(random.nextInt(2)));
                case 1 -> primary.withAllLocked(() -> keyspace.swap(1, 0));
                case 2 -> {
                    primary.define(DEFINITIONS[random.nextInt(DEFINITIONS.length)]);
                    write(name());
                    primary.define(DEFINITIONS);
                }
                case 3, 4, 5 ->
                    primary.withAllLocked(
                            () -> keyspace.note(0, Notes.MATCH + "*7", random.nextInt(2) * primary.nowMs));
                case 6 -> {
                    for (int i = 0; i < names; i++) {
                        primary.delete("b:" + random.nextInt(names));
                    }
                }
                default -> overflowAQueue();
            }
        }

        private void overflowAQueue() {
            String name = name() + "x".repeat(100_000);
            for (int i = 0; i < 24; i++) {
                primary.string(name, "v");
            }
            primary.delete(name);
        }

        private void compare(IndexedStore store, String where) {
            String index = pick("all", "all", "some", "json");
            Schema schema = store.index(index).schema();
            String filter = FILTERS.get(random.nextInt(FILTERS.size()));
            float[] vector = vector();
            Selection selection = store.parse(index, filter, vector);
            Map<String, Document> expected = store.scan(schema, selection.filter());
            String what = where + ": " + index + " " + filter + (store == replica ? " on the replica" : "");
            found += expected.size();
            switch (random.nextInt(6)) {
                case 0 ->
                    assertThat(store.search(index, selection, Matches::skipRest))
                            .as(what)
                            .isEqualTo(expected.size());
                case 1 ->
                    assertThat(store.<List<String>>search(
                                    index, selection, matches -> readAll(matches, filter.contains("RANGE"))))
                            .as(what)
                            .containsExactlyInAnyOrderElementsOf(expected.keySet());
                case 2 -> compareOrder(store, schema, selection, expected, what);
                case 3 -> {
                    if (!filter.contains("RANGE")) {
                        compareNearest(store, schema, filter, vector, expected, what);
                    }
                }
                case 4 -> runOutOfTime(store.index(index), selection);
                default ->
                    assertThat(store.keys(index, filter, vector))
                            .as(what)
                            .containsExactlyInAnyOrderElementsOf(expected.keySet());
            }
        }

        private static List<String> readAll(Matches matches, boolean hasDistance) {
            List<String> keys = new ArrayList<>();
            while (matches.next()) {
                assertThat(matches.<Boolean>read(_ -> true)).isTrue();
                assertThat(matches.distance("d") <= 0.2).isEqualTo(hasDistance);
                keys.add(matches.key());
            }
            return keys;
        }

        private static void compareOrder(
                IndexedStore store, Schema schema, Selection selection, Map<String, Document> expected, String what) {
            Field price = Objects.requireNonNull(schema.field("price"));
            List<Double> prices = new ArrayList<>();
            long rest = store.search(schema.name(), selection, matches -> {
                boolean isOrdered = matches.orderBy(price, true);
                while (isOrdered && prices.size() < 5 && matches.next()) {
                    prices.add(priceOf(Objects.requireNonNull(expected.get(matches.key())), price));
                }
                return matches.skipRest();
            });
            List<Double> sorted = expected.values().stream()
                    .map(each -> priceOf(each, price))
                    .sorted()
                    .toList();
            assertThat(prices.size() + rest).as(what).isEqualTo(sorted.size());
            assertThat(prices).as(what).isEqualTo(sorted.subList(0, prices.size()));
        }

        private static double priceOf(Document document, Field price) {
            return document.has(price) ? document.numbers(price)[0] : Double.POSITIVE_INFINITY;
        }

        private static void compareNearest(
                IndexedStore store,
                Schema schema,
                String filter,
                float[] to,
                Map<String, Document> expected,
                String what) {
            Field field = Objects.requireNonNull(schema.field("v"));
            List<Float> nearest = expected.values().stream()
                    .map(each -> each.vector(field))
                    .filter(Objects::nonNull)
                    .map(vector -> Metric.L2.distance(to, vector))
                    .sorted()
                    .limit(4)
                    .toList();
            List<Float> distances = new ArrayList<>();
            Selection selection = store.parse(schema.name(), "(" + filter + ")=>[KNN 4 @v $v AS d]", to);
            store.search(schema.name(), selection, matches -> {
                while (matches.next()) {
                    assertThat(expected).as(what).containsKey(matches.key());
                    distances.add(matches.distance("d"));
                }
                return distances;
            });
            assertThat(distances).as(what).isEqualTo(nearest);
        }

        /**
         * Lets a search end at a random moment, which may be while it indexes keys. Later searches must lack nothing.
         */
        private void runOutOfTime(SearchIndex index, Selection selection) {
            AtomicLong looks = new AtomicLong();
            Deadline deadline = new Deadline(() -> looks.getAndIncrement() * 1_000_000, random.nextInt(30));
            try {
                index.search(selection, new Scope(null, null, deadline), Matches::skipRest);
            } catch (SearchException e) {
                assertThat(e.reply()).containsAnyOf("Timeout", "is being built");
            }
        }

        void end() {
            assertThat(found).as("entries that the scans have found").isGreaterThan(500);
            for (int i = 0; i < names; i++) {
                for (String prefix : List.of("{a}", "b:", "c:")) {
                    primary.delete(prefix + i);
                }
            }
            upkeep.settle();
            for (SearchIndex index : primary.indexes.all()) {
                assertThat(index.figures().documents()).isZero();
                assertThat(index.figures().terms()).isZero();
                assertThat(index.figures().waitingKeys()).isZero();
            }
        }

        @Override
        public void close() {
            primary.close();
            replica.close();
        }
    }

    private static final class KeysThatEndIn7 implements WaitingPatterns {
        @Override
        public boolean outdates(Partition partition, int db, Key key, long nowMs) {
            return key.toArray()[key.length() - 1] == '7';
        }

        @Override
        public void wasMissing(int db, Key key) {}
    }
}
