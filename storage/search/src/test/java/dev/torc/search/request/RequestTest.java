package dev.torc.search.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.search.document.Document;
import dev.torc.search.document.Value;
import dev.torc.search.index.Matches;
import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RequestTest {
    private static final Schema SCHEMA = SchemaParser.parse(
            List.of("i SCHEMA n NUMERIC c TAG v VECTOR FLAT 6 TYPE INT8 DIM 1 DISTANCE_METRIC L2".split(" ")));
    private static final Scope ALL = new Scope(null, null, Deadline.never());

    private static final List<String> REQUESTS = List.of(
            "search",
            "search LIMIT 3 4 NOCONTENT",
            "search LIMIT 0 0",
            "search SORTBY n LIMIT 2 5 WITHSORTKEYS",
            "search SORTBY n DESC LIMIT 0 3 RETURN 1 c",
            "search SORTBY c DESC LIMIT 0 10000",
            "aggregate LOAD *",
            "aggregate LOAD 1 @__key SORTBY 3 @n DESC @c MAX 6",
            "aggregate LIMIT 2 9 GROUPBY 1 @c REDUCE FIRST_VALUE 1 @__key",
            "aggregate GROUPBY 2 @c @n REDUCE COUNT 0 AS k SORTBY 2 @k DESC LIMIT 1 4",
            "aggregate GROUPBY 1 @c REDUCE TOLIST 1 @n AS l GROUPBY 1 @l REDUCE FIRST_VALUE 1 @c",
            "aggregate GROUPBY 1 @c REDUCE SUM 1 @n REDUCE AVG 1 @n REDUCE MIN 1 @n REDUCE MAX 1 @n REDUCE STDDEV 1 @n"
                    + " REDUCE COUNT_DISTINCT 1 @n REDUCE QUANTILE 2 @n 0.5 REDUCE FIRST_VALUE 1 @n"
                    + " REDUCE FIRST_VALUE 4 @__key BY @n DESC");

    private final ResultBudget budget = new ResultBudget(1 << 20);

    private record Entry(String key, float distance, Map<String, String> fields) implements Value {
        @Override
        public @Nullable String load(String identifier, int dialect) {
            return fields.get(identifier);
        }

        @Override
        public List<String> loadAll(int dialect) {
            return fields.entrySet().stream()
                    .flatMap(field -> Stream.of(field.getKey(), field.getValue()))
                    .toList();
        }

        @Override
        public Document document() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean vector(Field field, float[] into) {
            throw new UnsupportedOperationException();
        }
    }

    /** An index of which all entries match. */
    private static final class Shard implements SearchIndex, Matches {
        private final boolean knowsOrder;
        private List<Entry> entries;
        private int at = -1;
        private int reads;

        Shard(List<Entry> entries, boolean knowsOrder) {
            this.entries = entries;
            this.knowsOrder = knowsOrder;
        }

        @Override
        public <T> T search(Selection selection, Scope scope, Function<Matches, T> reader) {
            if (selection.nearest() != null) {
                entries = entries.stream()
                        .sorted(Comparator.comparing(Entry::distance).thenComparing(Entry::key))
                        .limit(selection.nearest().count())
                        .toList();
            }
            return reader.apply(this);
        }

        @Override
        public boolean orderBy(Field field, boolean isAscending) {
            if (knowsOrder) {
                entries = new ArrayList<>(entries);
                entries.sort(Comparator.comparing(entry -> entry.fields.containsKey("n")
                        ? Integer.parseInt(entry.fields.get("n")) * (isAscending ? 1 : -1)
                        : Integer.MAX_VALUE));
            }
            return knowsOrder;
        }

        @Override
        public boolean next() {
            return ++at < entries.size();
        }

        @Override
        public String key() {
            return entries.get(at).key;
        }

        @Override
        public float distance(String alias) {
            return entries.get(at).distance;
        }

        @Override
        public <T> T read(Function<Value, T> reader) {
            reads++;
            return reader.apply(entries.get(at));
        }

        @Override
        public long skipRest() {
            return entries.size() - at - 1L;
        }

        @Override
        public Schema schema() {
            return SCHEMA;
        }

        @Override
        public Figures figures() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Figures figures(Scope scope) {
            throw new UnsupportedOperationException();
        }
    }

    private Request request(String query, String text) {
        List<String> words = new ArrayList<>(List.of((text + " PARAMS 2 q x DIALECT 2").split(" ")));
        boolean isSearch = words.set(0, query).equals("search");
        RawRequest raw = new RawRequest(words, budget);
        return isSearch ? raw.parseSearch(SCHEMA) : raw.parseAggregate(SCHEMA);
    }

    /** Returns entries with many ties and missing fields. */
    private static List<Entry> entries(Random random, int count) {
        List<Entry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Map<String, String> fields = new TreeMap<>();
            if (random.nextInt(5) > 0) {
                fields.put("n", Integer.toString(random.nextInt(-3, 4)));
            }
            if (random.nextInt(5) > 0) {
                fields.put("c", "c" + random.nextInt(3));
            }
            entries.add(new Entry("k" + i, random.nextInt(8), fields));
        }
        return entries;
    }

    private static List<Entry> numbered(int count, int valueBytes) {
        return IntStream.range(0, count)
                .mapToObj(i -> new Entry("k" + i, i, Map.of("n", "" + i, "c", i + "x".repeat(valueBytes))))
                .toList();
    }

    @Test
    void mergedPartsGiveWhatOneServerGives() {
        for (long seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            List<Entry> entries = entries(random, random.nextInt(40));
            for (String query : List.of("*", "*=>[KNN " + random.nextInt(20) + " @v $q]")) {
                for (String text : REQUESTS) {
                    try (Request alone = request(query, text);
                            Request together = request(query, text)) {
                        Result expected = alone.finish(alone.run(new Shard(entries, false), ALL));
                        Collections.shuffle(entries, random);
                        assertThat(together.finish(mergeShards(together, entries, random)))
                                .as("seed %d: %s %s", seed, query, text)
                                .isEqualTo(expected);
                    }
                }
            }
        }
        assertThat(budget.usedBytes()).isZero();
    }

    private static Part mergeShards(Request request, List<Entry> entries, Random random) {
        Part merged = request.run(new Shard(List.of(), true), ALL);
        for (int from = 0; from < entries.size(); ) {
            int to = random.nextInt(from, entries.size() + 1);
            Part part = request.decode(request.encode(request.run(new Shard(entries.subList(from, to), true), ALL)));
            merged = random.nextBoolean() ? request.merge(merged, part) : request.merge(part, merged);
            from = to;
        }
        return merged;
    }

    @Test
    void anOrderedIndexIsReadOnlyToThePagesEnd() {
        for (String query : List.of("*", "*=>[KNN 1000 @v $q]")) {
            Shard shard = new Shard(numbered(1_000, 0), true);
            try (Request request = request(query, query.equals("*") ? "search SORTBY n DESC" : "search")) {
                assertThat(request.finish(request.run(shard, ALL)).total()).isEqualTo(1_000);
                assertThat(shard.reads).isBetween(10, 11);
            }
        }
    }

    @Test
    void aCoordinatorHoldsOnePageHoweverManyShardsAnswer() {
        try (Request shard = request("*", "search SORTBY n DESC");
                Request coordinator = request("*", "search SORTBY n DESC")) {
            byte[] encoded = shard.encode(shard.run(new Shard(numbered(2_000, 1_000), false), ALL));
            Part merged = coordinator.decode(encoded);
            long bytes = budget.usedBytes();
            for (int i = 1; i < 250; i++) {
                merged = coordinator.merge(merged, coordinator.decode(encoded));
            }
            assertThat(budget.usedBytes()).isEqualTo(bytes);
            assertThat(coordinator.finish(merged).total()).isEqualTo(250 * 2_000);
        }
    }

    @Test
    void rowsGroupsAndListsAreBounded() {
        for (String text :
                List.of("search LIMIT 0 2000", "aggregate GROUPBY 1 @c", "aggregate GROUPBY 0 REDUCE TOLIST 1 @c")) {
            try (Request request = request("*", text)) {
                assertThatThrownBy(() -> request.run(new Shard(numbered(2_000, 1_000), false), ALL))
                        .hasMessageContaining("need more than 1 MB");
            }
        }
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void largeSearchesLeaveRoomForSmallOnes() {
        List<Entry> entries = numbered(500, 1_000);
        try (Request first = request("*", "search LIMIT 0 500");
                Request second = request("*", "search LIMIT 0 500")) {
            first.run(new Shard(entries, false), ALL);
            assertThatThrownBy(() -> second.run(new Shard(entries, false), ALL)).hasMessageStartingWith("TRYAGAIN");
            try (Request small = request("*", "search LIMIT 0 2")) {
                assertThat(small.finish(small.run(new Shard(entries, false), ALL))
                                .hits())
                        .hasSize(2);
            }
        }
    }

    @Test
    void aClosedRequestDoesNotRun() {
        Request request = request("*", "search");
        request.close();
        assertThatThrownBy(() -> request.run(new Shard(List.of(), false), ALL)).hasMessageContaining("abandoned");
    }

    @Test
    void damagedPartsAreRefusedOrHarmless() {
        Random random = new Random(1);
        for (String text : List.of(REQUESTS.get(3), REQUESTS.getLast())) {
            byte[] encoded;
            try (Request request = request("*", text)) {
                encoded = request.encode(request.run(new Shard(entries(random, 3), false), ALL));
            }
            for (int at = 0; at < encoded.length; at++) {
                byte[] cut = Arrays.copyOf(encoded, at);
                byte[] changed = encoded.clone();
                changed[at] = (byte) random.nextInt(-1, 4);
                try (Request request = request("*", text)) {
                    assertThatThrownBy(() -> request.decode(cut)).isInstanceOf(SearchException.class);
                    request.finish(request.decode(changed));
                } catch (SearchException e) {
                    assertThat(e).hasMessageContaining("do not fit");
                }
            }
        }
    }
}
