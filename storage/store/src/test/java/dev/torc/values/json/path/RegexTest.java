package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.values.json.JsonException;
import dev.torc.values.json.Nodes;
import dev.torc.values.json.path.Condition.Relation;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class RegexTest {
    private static final Documents DOCUMENTS = new Documents();
    private static final Nodes EMPTY = DOCUMENTS.parse("[]");

    @AfterAll
    static void close() {
        DOCUMENTS.close();
    }

    private static boolean holds(String text, Relation relation, String pattern) {
        return new RegexParser(pattern, relation, new Budget(EMPTY, new PathWork()))
                .regex()
                .matches(text.getBytes(UTF_8));
    }

    private static boolean contains(String text, String pattern) {
        return holds(text, Relation.CONTAINS, pattern);
    }

    private static void check(String pattern, String found, String notFound) {
        assertThat(contains(found, pattern)).as("%s in %s", pattern, found).isTrue();
        assertThat(contains(notFound, pattern))
                .as("%s in %s", pattern, notFound)
                .isFalse();
    }

    @Test
    void knowsTheSyntaxThatRedisTakes() {
        check("^ab$", "ab", "ab\n");
        check("(?m)^b$", "a\nb\nc", "ab");
        check("(?m)\\Ab\\z", "b", "a\nb");
        check("a.b", "a😀b", "a\nb");
        check("(?s)a.b", "a\nb", "ab");
        check("(?i)ä(?-i)b", "Äb", "ÄB");
        check("(?i:[a-c])b", "Ab", "AB");
        check("((?i)a)b", "Ab", "AB");
        check("(?x) a + # more\n b", "aab", "a b");
        check("(?P<one>a)(?<two>b)", "ab", "ba");
        check("^\\d\\s\\w\\.$", "7 é.", "7 éx");
        check("\\bcat\\b", "a cat.", "cats");
        check("\\<a\\B.\\>", "ab", "cab");
        check("\\p{Greek}\\pL\\P{Lu}\\p{sc=Han}", "αbc中", "αbC中");
        check("\\x41\\u00e9\\x{1F600}\\t", "Aé😀\t", "Ae😀\t");
        check("^[[:alpha:][:digit:]]+$", "a1", "é1");
        check("[[:^space:]]", " a", " ");
        check("[]a\\-]", "]", "b");
        check("[a-z&&[^b]]", "c", "b");
    }

    @Test
    void functionsOfTheRfcTakeNoCarriageReturnForADot() {
        assertThat(contains("\r", ".")).isTrue();
        assertThat(holds("\r", Relation.SEARCH, ".")).isFalse();
    }

    @Test
    void malformedPatternMatchesNothing() {
        assertThat(List.of(
                        "(a",
                        "a)",
                        "[a",
                        "*a",
                        "a{2,1}",
                        "a{",
                        "a{-1}",
                        "a{1,2,3}",
                        "a{1,-1}",
                        "a|\\",
                        "(a)\\1",
                        "(?=a)",
                        "(?<!b)a",
                        "(?q)a",
                        "a|\\x{110000}",
                        "a|[b-a]",
                        "a|\\u1"))
                .noneMatch(pattern -> contains("aaa", pattern));
    }

    @Test
    void whatRedisAcceptsIsAnsweredOrRefused() {
        check("(?R)^al", "alice", "sal");
        check("(?mR)^b$", "a\r\nb\r\n", "a\r\nbc");
        check("(?R)a.", "ab", "a\r");
        check("^a{2}{2}$", "aaaa", "aa");
        check("\\b{start}al\\b{end-half}", "an al", "pal");
        for (String pattern :
                List.of("a|\\p{None}", "a|[[:L}]](|)(|)[[\\p{L:]]", "(?-u)\\w", "a" + "*".repeat(10_000))) {
            assertThatThrownBy(() -> contains("aaa", pattern)).isInstanceOf(JsonException.class);
        }
    }

    @Test
    void agreesWithTheJdkOnRandomPatterns() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        for (int i = 0; i < 1_000; i++) {
            String pattern = pattern(random, 3);
            Pattern peer = Pattern.compile(pattern);
            String text = Integer.toString(random.nextInt(729), 3).substring(random.nextInt(2));
            assertThat(List.of(contains(text, pattern), holds(text, Relation.MATCH, pattern)))
                    .as("%s on %s, seed %d", pattern, text, seed)
                    .containsExactly(
                            peer.matcher(text).find(), peer.matcher(text).matches());
        }
    }

    private static String pattern(Random random, int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(5)) {
            case 0 -> pick(random, "0", "1", "2", ".", "[01]", "[^0]", "");
            case 1 -> pattern(random, depth - 1) + "|" + pattern(random, depth - 1);
            case 2 ->
                "(" + pattern(random, depth - 1) + ")" + pick(random, "*", "+", "?", "*?", "{2}", "{1,3}", "{2,}");
            default -> pattern(random, depth - 1) + pattern(random, depth - 1);
        };
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void neitherBacktracksNorRecurses() {
        assertThat(contains("a".repeat(10_000) + "!", "^(a+)+$")).isFalse();
        assertThat(contains("a", "(|)".repeat(100) + "b")).isFalse();
        assertThat(contains("ab".repeat(50_000), "^(a|b)*$")).isTrue();
    }

    @Test
    void patternsBeyondALimitAreRefused() {
        refused("a".repeat(RegexParser.LENGTH_MAX + 1), "is too long");
        refused("(".repeat(JsonPath.NESTING_MAX + 1), "nested too deeply");
        refused("[".repeat(JsonPath.NESTING_MAX + 1), "nested too deeply");
        refused("(a{1000}){1000}", "repeats too much");
        refused("((){2000000000}){2000000000}", "repeats too much");
        refused("[" + "ä".repeat(CharacterClass.LENGTH_MAX) + "]", "too long a class");
        refused("[a-z--b]", "'--'");
    }

    private static void refused(String pattern, String reason) {
        assertThatThrownBy(() -> contains("a".repeat(10_000), pattern))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining(reason);
    }
}
