package dev.torc.protocol.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Judges the kinds of several servers. */
class AdviceTest {
    private static KeyKind wasteful(String pattern, long longestMs) {
        return new KeyKind(
                pattern,
                false,
                Map.of(
                        KindCounter.LOADS,
                        10L,
                        KindCounter.DUPLICATE_LOADS,
                        4L,
                        KindCounter.LONGEST_LOAD_MS,
                        longestMs));
    }

    @Test
    void aPatternHasTheFiguresOfAllServersAndOfAllKindsThatItCovers() {
        Advice advice = Advice.of(
                List.of(wasteful("item:*[0-9]", 10), wasteful("item:*[0-9]", 31_400), wasteful("item:*:html", 20)));
        assertThat(advice.suggestions()).singleElement().satisfies(one -> {
            assertThat(one.command("cache:7000")).isEqualTo("torc shield 'item:*' --server cache:7000 --within 63s");
            assertThat(one.keys().count(KindCounter.DUPLICATE_LOADS)).isEqualTo(12);
        });
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 0, 0", "10000, 400, 0, 0", "10000, 500, 0, 1", "10000, 0, 100, 1", "200, 100, 0, 1"})
    void onlyFrequentWasteIsWorthARule(long loads, long duplicates, long races, int rules) {
        KeyKind other = new KeyKind("page:*", false, Map.of(KindCounter.LOADS, 5_000L));
        KeyKind items = new KeyKind(
                "item:*",
                false,
                Map.of(
                        KindCounter.LOADS,
                        loads,
                        KindCounter.DUPLICATE_LOADS,
                        duplicates,
                        KindCounter.LATE_SETS,
                        races));
        assertThat(Advice.of(List.of(other, items)).suggestions()).hasSize(rules);
    }

    @Test
    void aLockAtOneServerSpeaksAgainstThePatternOfAnother() {
        KeyKind locks = new KeyKind("item:*:held", false, Map.of(KindCounter.CLAIMS, 1L));
        Advice advice = Advice.of(List.of(wasteful("item:*", 10), locks));
        assertThat(advice.suggestions()).isEmpty();
        assertThat(advice.leftOut())
                .extracting(Advice.LeftOut::reason)
                .containsExactly("their pattern would cover item:*:held (taken by SET NX, like locks)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            it's:$(date):*; torc shield 'it'\\''s:$(date):*'
            --strict; torc shield '\\--strict'
            @file:*; torc shield '\\@file:*'
            remove; torc shield '\\remove'
            """)
    void theCommandTakesANameForNothingElse(String pattern, String command) {
        assertThat(new Suggestion(wasteful(pattern, 0)).command("")).isEqualTo(command);
    }
}
