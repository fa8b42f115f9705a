package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Random changes of a collection and of Java's own, in both shapes and back, with strings from empty to long; and the
 * operations that it noted, done to a second collection.
 */
class CollectionModelTest {
    private static final int STEPS = 12_000;

    private final PageHeap pages = new PageHeap(1 << 30);
    private final Operations log = new Operations(pages);

    /** Nodes are so small that they are divided and joined all the time. */
    private final Collection collection = new Collection(new BufferSpace(pages), 7, new Sizes(3, 100, 4));

    private final Collection replica = new Collection(new BufferSpace(pages), 8);

    @AfterEach
    void free() {
        pages.close();
    }

    private void replay() {
        Operations.apply(replica, log.address(), (int) log.length());
        assertThat(Operations.areWellFormed(collection.kind(), log.address(), (int) log.length()))
                .isTrue();
        log.clear();
    }

    private static String word(SplittableRandom random, int range) {
        int number = random.nextInt(range);
        return number % 50 == 1 ? "long" + "x".repeat(number % 5000) + number : number == 0 ? "" : "" + number;
    }

    private String name(Collection of, long entry) {
        return Memory.toLatin1(of.name(entry), of.nameLength(entry));
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 400", "3, 3000"})
    void hashesHaveTheirFieldsValues(long seed, int range) {
        SplittableRandom random = new SplittableRandom(seed);
        Map<String, String> model = new HashMap<>();
        collection.open(Kind.HASH, log);
        replica.open(Kind.HASH, null);
        for (int i = 0; i < STEPS; i++) {
            Text field = Text.of(word(random, range));
            String name = Memory.toLatin1(field.address(), field.length());
            // Waves: now more come, now more go.
            if (random.nextInt(10) < (i / 4000 % 2 == 0 ? 8 : 2)) {
                String value = word(random, range);
                Text bytes = Text.of(value);
                boolean isNew = collection.put(field.address(), field.length(), bytes.address(), bytes.length());
                assertThat(isNew).isEqualTo(model.put(name, value) == null);
            } else {
                assertThat(collection.remove(field.address(), field.length())).isEqualTo(model.remove(name) != null);
            }
            if (i % 500 == 0) {
                replay();
                for (Collection each : List.of(collection, replica)) {
                    each.check();
                    Map<String, String> found = new HashMap<>();
                    each.scan(
                            0,
                            0,
                            entry -> found.put(
                                    name(each, entry), Memory.toLatin1(each.value(entry), each.valueLength(entry))));
                    assertThat(found).as("seed %d, step %d", seed, i).isEqualTo(model);
                }
            }
        }
    }

    @Large
    @ParameterizedTest
    @CsvSource({"1, 20", "2, 300", "3, 3000"})
    void scansOfSetsFindWhatStays(long seed, int range) {
        SplittableRandom random = new SplittableRandom(seed);
        collection.open(Kind.SET, log);
        replica.open(Kind.SET, null);
        Set<String> model = new HashSet<>();
        for (int round = 0; round < 30; round++) {
            Set<String> stayed = new HashSet<>(model);
            Set<String> found = new HashSet<>();
            long cursor = 0;
            do {
                long next = collection.cursorAfter(cursor, 10);
                collection.scan(cursor, next, entry -> found.add(name(collection, entry)));
                cursor = next;
                for (int i = 0; i < 5 + round % 3 * 20; i++) {
                    Text member = Text.of(word(random, range));
                    String name = Memory.toLatin1(member.address(), member.length());
                    if (random.nextInt(10) < (round / 5 % 2 == 0 ? 8 : 2)) {
                        assertThat(collection.add(member.address(), member.length()))
                                .isEqualTo(model.add(name));
                    } else {
                        assertThat(collection.remove(member.address(), member.length()))
                                .isEqualTo(model.remove(name));
                        stayed.remove(name);
                    }
                }
            } while (cursor != 0);
            assertThat(found).as("seed %d, round %d", seed, round).containsAll(stayed);
            collection.check();
            replay();
            replica.check();
            assertThat(replica.count()).isEqualTo(model.size());
            if (!model.isEmpty()) {
                assertThat(model).contains(name(collection, collection.random(random::nextLong)));
            }
        }
    }

    @Test
    void searchesInLargeSetsReadAFractionOfALeaf() {
        replica.open(Kind.SET, null);
        for (int i = 0; i < 30_000; i++) { // leaves are split, and then joined
            Text member = Text.of("member" + i % 16_000);
            assertThat(replica.add(member.address(), member.length())
                            || replica.remove(member.address(), member.length()))
                    .isTrue();
        }
        EntryTree tree = replica.tree;
        long searched = 0;
        long whole = 0;
        for (int i = 14_000; i < 16_000; i++) {
            Text member = Text.of("member" + i);
            assertThat(replica.contains(member.address(), member.length())).isTrue();
            long hash = tree.hash(member.address(), member.length());
            long table = tree.node() + Nodes.HEADER;
            searched += LeafBuckets.end(table, tree.length(), hash) - LeafBuckets.start(table, hash);
            whole += tree.length();
        }
        assertThat(searched).isLessThan(whole / 5);
    }

    @ParameterizedTest
    @CsvSource({"65400", "65536", "140000"})
    void fieldsAreFoundBesideValuesTooLongForALeafsTable(int bytes) {
        SplittableRandom random = new SplittableRandom(bytes);
        Text value = Text.of("v".repeat(bytes));
        Map<String, Integer> lengths = new HashMap<>();
        replica.open(Kind.HASH, null);
        replica.enlarge();
        for (int i = 0; i < 2_000; i++) {
            String name = "field" + random.nextInt(150);
            Text field = Text.of(name);
            int length = random.nextInt(20) == 0 ? bytes : random.nextInt(20);
            assertThat(replica.put(field.address(), field.length(), value.address(), length))
                    .isEqualTo(lengths.put(name, length) == null);
            replica.check();
        }
        replica.scan(
                0, 0, entry -> assertThat(replica.valueLength(entry)).isEqualTo(lengths.remove(name(replica, entry))));
        assertThat(lengths).isEmpty();
    }

    @Test
    void integersOfEverySizeAscendInSmallSets() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 50; round++) {
            Collection set = new Collection(new BufferSpace(pages), 7).open(Kind.SET, null);
            TreeSet<Long> model = new TreeSet<>();
            for (int i = 0; i < 100; i++) {
                long number = random.nextLong() >> random.nextInt(Long.SIZE);
                Text member = Text.of(i % 10 == 9 ? "text" + i : "" + number);
                assertThat(set.add(member.address(), member.length())).isEqualTo(i % 10 == 9 || model.add(number));
            }
            assertThat(IntStream.range(0, set.count())
                            .mapToObj(i -> name(set, set.entry(i)))
                            .filter(name -> !name.startsWith("text"))
                            .map(Long::valueOf))
                    .containsExactlyElementsOf(model);
        }
    }

    /** Lengths from 112 on take two bytes, and those that are 128 apart share the first one. */
    @ParameterizedTest
    @CsvSource({"0", "120", "255"})
    void namesOfEveryLengthAreToldApart(int character) {
        Text text = Text.of(Character.toString(character).repeat(260));
        replica.open(Kind.HASH, null);
        for (int length = text.length(); length >= 0; length--) {
            assertThat(replica.put(text.address(), length, text.address(), length / 2))
                    .isTrue();
        }
        for (int length = 0; length <= text.length(); length++) {
            assertThat(replica.valueLength(replica.find(text.address(), length)))
                    .isEqualTo(length / 2);
        }
    }

    private record Scored(double score, String member) {}

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 300", "3, 3000"})
    void sortedSetsAreInOrder(long seed, int range) {
        changeSortedSet(seed, range, 0);
    }

    @ParameterizedTest
    @CsvSource({"4, 14", "5, 100", "6, 300"})
    void sortedSetsOfIntegersTakeFractionsLater(long seed, int range) {
        changeSortedSet(seed, range, STEPS * 3 / 4);
    }

    private void changeSortedSet(long seed, int range, int stepsWithIntegers) {
        SplittableRandom random = new SplittableRandom(seed);
        TreeSet<Scored> model =
                new TreeSet<>(Comparator.comparingDouble(Scored::score).thenComparing(Scored::member));
        Map<String, Double> scores = new HashMap<>();
        collection.open(Kind.SORTED_SET, log);
        replica.open(Kind.SORTED_SET, null);
        for (int i = 0; i < STEPS; i++) {
            Text member = Text.of(word(random, range));
            String name = Memory.toLatin1(member.address(), member.length());
            int choice = random.nextInt(100);
            if (choice == 0 && !model.isEmpty()) {
                int from = random.nextInt(model.size());
                int n = random.nextInt(Math.min(20, model.size() - from) + 1);
                List<Scored> gone = model.stream().skip(from).limit(n).toList();
                collection.cut(from, n);
                gone.forEach(model::remove);
                gone.forEach(each -> scores.remove(each.member()));
            } else if (choice < (i / 4000 % 2 == 0 ? 80 : 20)) {
                double score = i < stepsWithIntegers ? random.nextInt(-5, 5) : random.nextInt(10) / 2.0;
                Double before = scores.put(name, score);
                assertThat(collection.put(member.address(), member.length(), score))
                        .isEqualTo(before == null);
                if (before != null) {
                    model.remove(new Scored(before, name));
                }
                model.add(new Scored(score, name));
            } else {
                Double before = scores.remove(name);
                assertThat(collection.remove(member.address(), member.length())).isEqualTo(before != null);
                if (before != null) {
                    model.remove(new Scored(before, name));
                }
            }
            if (i % 500 == 0) {
                replay();
                for (Collection each : List.of(collection, replica)) {
                    each.check();
                    List<Scored> found = new ArrayList<>();
                    for (int p = each.next(0); p >= 0; p = each.next(p + 1)) {
                        long entry = each.entry(p);
                        found.add(new Scored(each.score(entry), name(each, entry)));
                        assertThat(each.position(entry)).isEqualTo(p);
                    }
                    assertThat(found).as("seed %d, step %d", seed, i).isEqualTo(List.copyOf(model));
                    assertThat(each.countBelow(2, false)).isEqualTo((int)
                            model.stream().filter(s -> s.score() < 2).count());
                    assertThat(each.countBelow(2, true)).isEqualTo((int)
                            model.stream().filter(s -> s.score() <= 2).count());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 300", "3, 5000"})
    void listsKeepTheirOrder(long seed, int range) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> model = new ArrayList<>();
        collection.open(Kind.LIST, log);
        replica.open(Kind.LIST, null);
        for (int i = 0; i < STEPS; i++) {
            String value = word(random, range);
            Text element = Text.of(value);
            int size = model.size();
            // Mostly at the ends, as lists are used.
            int at = size == 0 ? 0 : List.of(0, size - 1, random.nextInt(size)).get(random.nextInt(3));
            int choice = random.nextInt(100);
            if (size == 0 || choice < (i / 4000 % 2 == 0 ? 70 : 30)) {
                int position = at == size - 1 ? size : at;
                collection.insert(position, element.address(), element.length());
                model.add(position, value);
            } else if (choice < 75) {
                collection.replace(at, element.address(), element.length());
                model.set(at, value);
            } else {
                int n = Math.min(size - at, random.nextInt(4));
                collection.cut(at, n);
                model.subList(at, at + n).clear();
            }
            if (i % 500 == 0) {
                replay();
                for (Collection each : List.of(collection, replica)) {
                    each.check();
                    List<String> found = new ArrayList<>();
                    for (int p = each.count() - 1; p >= 0; p--) {
                        found.addFirst(name(each, each.entry(p)));
                    }
                    assertThat(found).as("seed %d, step %d", seed, i).isEqualTo(model);
                }
            }
        }
    }
}
