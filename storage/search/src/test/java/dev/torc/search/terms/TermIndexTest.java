package dev.torc.search.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.search.document.Document;
import dev.torc.search.document.Place;
import dev.torc.search.query.Matcher;
import dev.torc.search.query.Query;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import dev.torc.search.text.Stemmer;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.roaringbitmap.RoaringBitmap;

class TermIndexTest {
    private static final Schema SCHEMA = SchemaParser.parse(
            List.of("i SCHEMA tag TAG INDEXMISSING n NUMERIC at GEO text TEXT plain TEXT NOSTEM".split(" ")));
    private static final Field TAG = SCHEMA.fields().get(0);
    private static final Field NUMBER = SCHEMA.fields().get(1);
    private static final Field PLACE = SCHEMA.fields().get(2);
    private static final List<Field> TEXTS = SCHEMA.fields().subList(3, 5);
    private static final List<String> WORDS = List.of("run", "runs", "running", "runner", "cache", "caches", "cach");

    private final PageHeap pages = new PageHeap(1L << 30);
    private final CountedHeap heap =
            new Keyspace(16, 1, pages, () -> 7, 0).memory().newHeap();
    private final TermIndex index = new TermIndex(SCHEMA, heap);
    private final Stemmer stemmer = new Stemmer("english");
    private final Matcher matcher = new Matcher(SCHEMA, Deadline.never());
    private final Map<Integer, Sample> documents = new HashMap<>();
    private final RoaringBitmap live = new RoaringBitmap();

    /** The numbers of live documents, and of those that wait for a sweep. */
    private final BitSet taken = new BitSet();

    private SplittableRandom random = new SplittableRandom(1);
    private int reads;

    private record Sample(List<String> tags, double[] numbers, long[] places, List<String> words) implements Document {
        @Override
        public boolean has(Field field) {
            return !field.equals(TAG) || !tags.isEmpty();
        }

        @Override
        public List<String> tags(Field field) {
            return tags;
        }

        @Override
        public double[] numbers(Field field) {
            return numbers;
        }

        @Override
        public long[] places(Field field) {
            return places;
        }

        @Override
        public List<String> words(Field field) {
            int half = words.size() / 2;
            return field.equals(TEXTS.getFirst()) ? words.subList(0, half) : words.subList(half, words.size());
        }

        @Override
        public float @Nullable [] vector(Field field) {
            return null;
        }

        @Override
        public long digest(Field field, long seed) {
            return hashCode();
        }
    }

    @AfterEach
    void freeMemory() {
        pages.close();
    }

    @Large
    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void queriesFindWhatAPlainScanFindsWhileDocumentsComeAndGo(long seed) {
        random = new SplittableRandom(seed);
        for (int round = 0; round < 4; round++) {
            add(1_000, () -> sample(3));
            int oneIn = 2 + 3 * round;
            TermIndex.Sweep sweep = index.sweep(remove(_ -> random.nextInt(oneIn) == 0));
            while (sweep.step()) {
                add(5, () -> sample(3));
            }
            freeNumbers();
            for (int i = 0; i < 60; i++) {
                Query query = query(2);
                assertThat(find(query).toArray())
                        .as("%s", query)
                        .isEqualTo(scan(query, live).toArray());
            }
            assertThat(index.bytes()).isBetween(heap.usedBytes() * 9 / 10, heap.usedBytes());
        }
    }

    @Large
    @Test
    void memoryStaysAfterTenTurnoversAndGoesWithTheDocuments() {
        add(2_000, () -> sample(3));
        long atFirst = heap.usedBytes();
        for (int round = 0; round < 40; round++) {
            int quarter = round % 4;
            sweep(remove(document -> document % 4 == quarter));
            add(500, () -> sample(3));
        }
        assertThat(heap.usedBytes()).isLessThan(atFirst * 11 / 10);

        sweep(remove(document -> document % 100 != 0));
        assertThat(heap.usedBytes()).isLessThan(atFirst / 25);

        sweep(remove(_ -> true));
        assertThat(heap.usedBytes()).isZero();
        assertThat(index.size()).isZero();
        assertThat(index.bytes()).isZero();
    }

    @Test
    void oneMoreDocumentOfATermTakesAFewBytes() {
        add(10_000, () -> tagged("a tag that all of these documents have"));

        assertThat(heap.usedBytes()).isLessThan(10_000 * 9 / 2);
    }

    @Test
    void aRareTermSparesTheScanOfACommonOne() {
        add(10_000, () -> tagged("common"));
        add(1, () -> tagged("common", "rare"));

        Query both = new Query.And(List.of(new Query.Tag(TAG, "common", false), new Query.Tag(TAG, "rare", false)));

        assertThat(find(both).toArray()).containsExactly(10_000);
        assertThat(reads).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void documentsComeInTheOrderOfANumberAndThoseWithoutOneLast(boolean isAscending) {
        add(3_000, () -> sample(1));
        remove(document -> document % 3 == 0);
        List<Integer> sorted = new ArrayList<>();

        Objects.requireNonNull(index.inOrder(NUMBER, isAscending, live, Deadline.never()))
                .forEachRemaining((IntConsumer) sorted::add);

        Comparator<Double> order = isAscending ? Comparator.naturalOrder() : Comparator.reverseOrder();
        assertThat(sorted.stream().mapToInt(each -> each).sorted().toArray()).isEqualTo(live.toArray());
        assertThat(sorted.stream().map(each -> documents.get(each).numbers).map(n -> n.length == 0 ? null : n[0]))
                .isSortedAccordingTo(Comparator.nullsLast(order));
    }

    @Test
    void aFieldWithSeveralNumbersHasNoOrder() {
        add(1, () -> new Sample(List.of(), new double[] {2, 1}, new long[0], List.of()));

        assertThat(index.inOrder(NUMBER, true, live, Deadline.never())).isNull();
    }

    @Test
    void aScanEndsAtItsDeadline() {
        add(20_000, () -> tagged("common"));
        AtomicLong nowNs = new AtomicLong();
        Deadline deadline = new Deadline(nowNs::get, 1);
        nowNs.set(2_000_000);

        assertThatThrownBy(() -> index.find(new Query.Tag(TAG, "common", false), live, this::scan, deadline))
                .isInstanceOf(SearchException.class)
                .hasMessageStartingWith("Timeout limit was reached");
    }

    private void add(int count, Supplier<Sample> samples) {
        for (int i = 0; i < count; i++) {
            int document = taken.nextClearBit(0);
            documents.put(document, samples.get());
            index.add(document, Terms.of(SCHEMA, documents.get(document), stemmer));
            taken.set(document);
            live.add(document);
        }
    }

    private RoaringBitmap remove(IntPredicate which) {
        RoaringBitmap dead = RoaringBitmap.bitmapOf(live.stream().filter(which).toArray());
        live.andNot(dead);
        return dead;
    }

    private void sweep(RoaringBitmap dead) {
        TermIndex.Sweep sweep = index.sweep(dead);
        while (sweep.step()) {
            assertThat(index.size()).isPositive();
        }
        freeNumbers();
    }

    private void freeNumbers() {
        taken.clear();
        live.stream().forEach(taken::set);
    }

    private RoaringBitmap find(Query query) {
        return index.find(query, live, this::scan, Deadline.never());
    }

    private RoaringBitmap scan(Query query, RoaringBitmap among) {
        reads += among.getCardinality();
        return RoaringBitmap.bitmapOf(among.stream()
                .filter(document -> matcher.matches(query, documents.get(document)))
                .toArray());
    }

    private static Sample tagged(String... tags) {
        return new Sample(List.of(tags), new double[0], new long[0], List.of());
    }

    private Sample sample(int numbersMax) {
        return new Sample(
                some(3, this::tag),
                some(numbersMax, this::number).stream().mapToDouble(n -> n).toArray(),
                some(2, this::place).stream().mapToLong(p -> p).toArray(),
                some(6, this::word));
    }

    private <T> List<T> some(int most, Supplier<T> supplier) {
        return Stream.generate(supplier).limit(random.nextInt(most + 1)).toList();
    }

    /** Returns a tag that may hold the lowest and the highest byte, and may be about as long as a term can be. */
    private String tag() {
        StringBuilder tag = new StringBuilder(random.nextInt(4) == 0 ? "x".repeat(Term.TEXT_MAX - 2) : "");
        some(5, () -> "\0a\377".charAt(random.nextInt(3))).forEach(tag::append);
        return tag.toString();
    }

    private double number() {
        return switch (random.nextInt(20)) {
            case 0 -> Double.NEGATIVE_INFINITY;
            case 1 -> Double.POSITIVE_INFINITY;
            case 2, 3, 4, 5 -> random.nextInt(-3, 4);
            default -> random.nextGaussian() * 100;
        };
    }

    /** Returns a place that is often near a pole or the 180th meridian. */
    private long place() {
        return Place.of(towardsEnds() * 180, towardsEnds() * 90);
    }

    private double towardsEnds() {
        return Math.sin(random.nextDouble(-Math.PI, Math.PI));
    }

    private String word() {
        return WORDS.get(random.nextInt(WORDS.size()));
    }

    private Query.Word wordQuery() {
        String word = word();
        int form = random.nextInt(3);
        int first = random.nextInt(2);
        List<Field> fields = TEXTS.subList(first, random.nextInt(first, 2) + 1);
        return new Query.Word(fields, word, form == 0 ? stemmer.stem(word) : null, form == 1);
    }

    private Query query(int depth) {
        return switch (random.nextInt(depth == 0 ? 6 : 10)) {
            case 0 -> new Query.Tag(TAG, tag(), random.nextBoolean());
            case 1 -> new Query.Range(NUMBER, number(), number());
            case 2 -> new Query.Circle(PLACE, place(), Math.pow(10, random.nextDouble(5, 7.4)));
            case 3 -> wordQuery();
            case 4 -> new Query.Missing(TAG);
            case 5 ->
                new Query.Phrase(
                        List.of(new Query.Word(TEXTS, word(), null, false), new Query.Word(TEXTS, word(), null, false)),
                        random.nextInt(2),
                        random.nextBoolean());
            case 6 -> new Query.Not(query(depth - 1));
            case 7 -> new Query.Or(some(3, () -> query(depth - 1)));
            default -> new Query.And(some(3, () -> query(depth - 1)));
        };
    }
}
