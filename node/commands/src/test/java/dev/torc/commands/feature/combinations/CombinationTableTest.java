package dev.torc.commands.feature.combinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.torc.commands.feature.combinations.Combination.Need;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CombinationTableTest {
    private CombinationTable table = CombinationTable.EMPTY;

    /** Returns a different word for each number, which looks like no identifier. */
    static String word(int number) {
        StringBuilder word = new StringBuilder("w");
        Integer.toString(number).chars().forEach(digit -> word.append((char) (digit - '0' + 'k')));
        return word.toString();
    }

    private void use(List<String> names) {
        if (!knows(names)) {
            List<NamePattern> keys = names.stream().map(NamePattern::of).toList();
            table = table.with(List.of(new Combination(0, Need.ONE_SHARD, keys, "RENAME", "addr=x")));
        }
    }

    private boolean knows(List<String> names) {
        BitSet candidates = new BitSet();
        table.select(candidates, 0, Need.ONE_SHARD);
        for (String name : names) {
            CombinationTable.Start start = switch (NamePattern.of(name).kind()) {
                case IDENTIFIER -> CombinationTable.Start.IDENTIFIER;
                case UNPREFIXED -> CombinationTable.Start.UNPREFIXED;
                case PREFIX, KEY -> CombinationTable.Start.OTHER;
            };
            table.narrow(candidates, NamePattern.bytes(name), name.length(), start, new BitSet());
        }
        return !candidates.isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everyUseStaysCoveredWithinTheBounds(int seed) {
        Random random = new Random(seed);
        List<String> tails = List.of("", "", ":", ":17", "_lock", ":a:b", "\0\377", "-9f3a07c1", "é ");
        List<List<String>> uses = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            List<String> names = Stream.generate(
                            () -> word(random.nextInt(seed * seed * 100)) + tails.get(random.nextInt(tails.size())))
                    .limit(2 + random.nextInt(3))
                    .toList();
            use(names);
            uses.add(names);
            assertThat(table.combinations()).hasSizeLessThanOrEqualTo(CombinationTable.MAX_COMBINATIONS);
            assertThat(table.combinations().stream().flatMap(each -> each.keys().stream()))
                    .hasSizeLessThanOrEqualTo(CombinationTable.MAX_PATTERNS);
        }
        assertThat(uses).allMatch(this::knows);
        assertThat(CombinationTable.decode(table.encoded())).isEqualTo(table.combinations());
    }

    @Test
    void aUseIsKnownOnlyIfOneCombinationHasAllItsKeys() {
        use(List.of("a", "job:1"));
        use(List.of("job:x:1", "ab"));
        assertThat(knows(List.of("job:x:2", "a", "job:zz"))).isTrue();
        assertThat(knows(List.of("a", "ab"))).isFalse();
        assertThat(knows(List.of("job:2", "ab"))).isFalse();
        assertThat(knows(List.of("aa", "job:2"))).isFalse();
        assertThat(knows(List.of("a", "job"))).isFalse();
    }

    @Test
    void manySubsetsOfAFewNamesDoNotClaimTheDatabase() {
        IntStream.range(0, 900).forEach(i -> use(List.of(word(i / 30), word(i % 30))));
        assertThat(knows(List.of(word(1), "cache:1"))).isFalse();
    }

    @Test
    void endlessNamesWithoutAPrefixClaimTheDatabase() {
        IntStream.range(0, CombinationTable.MAX_PATTERNS).forEach(i -> use(List.of(word(2 * i), word(2 * i + 1))));
        assertThat(table.combinations())
                .singleElement()
                .extracting(Combination::keys)
                .isEqualTo(List.of(NamePattern.ALL));
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "9:0 ", "-9:0 ", "1:0 ", "2:-1 5:speed 1:c 1:c 1:0 ", "1:0 5:speed 1:c 1:c 2:-5 "})
    void aDamagedRecordIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> CombinationTable.decode(text));
    }
}
