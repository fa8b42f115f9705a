package dev.torc.follow.rules;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.torc.peers.Large;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules as people write and save them. */
class RulesFileTest {
    private static final String ALL_FIELDS = """
            products:
              keys: ["product:{id}", 'größe:{id}']
              tags:
                - category:{category_id}
                - 010
              caches: shelf:{id}
              spring: pages(Integer id)
              query: >-
                SELECT name, price
                FROM products WHERE id = {id}
            no:
              keys: "{id}"
              patterns: ["[0-9]*"]
            """;

    private static List<Rule> parse(String text) throws IOException {
        return RulesFile.parse("rules.yml", text);
    }

    @Test
    void readsAllFieldsAsText() throws IOException {
        List<Rule> rules = parse(ALL_FIELDS);

        Rule products = rules.getFirst();
        assertThat(products.keys())
                .map(key -> key.of(_ -> "7"))
                .containsExactly("product:7", "größe:7", "shelf:7", "pages:7");
        assertThat(products.tags()).map(Template::toString).containsExactly("category:{category_id}", "010");
        assertThat(products.tableTags()).containsExactly("table:products", "cache:shelf", "cache:pages", "010");
        assertThat(products.tagFamilies()).containsExactly("category");
        assertThat(parse("t: {tags: ['a:b:{id}', 'a:{id}', 'b-{id}:c', '{id}']}")
                        .getFirst()
                        .tagFamilies())
                .containsExactly("a", Rule.ALL_FAMILIES);
        assertThat(products.tablePatterns()).containsExactly("product:*", "größe:*");
        assertThat(products.columns()).containsExactly("category_id", "id");
        assertThat(products.query()).hasToString("SELECT name, price FROM products WHERE id = {id}");
        assertThat(rules.getLast().table()).isEqualTo("no");
        assertThat(rules.getLast().tablePatterns()).containsExactly("[0-9]*");
        assertThat(parse("t: {spring: 'a{b}(int id)'}").getFirst().tableTags()).contains("cache:a{b}");
    }

    @Test
    void readsFilesOfOtherSystems(@TempDir Path folder) throws IOException {
        for (byte[] saved : List.of(
                ("\uFEFF" + ALL_FIELDS.replace("\n", "\r\n")).getBytes(UTF_8),
                ALL_FIELDS.replace("\n", "\r").getBytes(UTF_8),
                ALL_FIELDS.getBytes(UTF_16))) {
            assertThat(RulesFile.read(Files.write(folder.resolve("rules.yml"), saved)))
                    .isEqualTo(parse(ALL_FIELDS));
        }
    }

    /** A slash in the text stands for a line break. */
    @ParameterizedTest
    @CsvSource(delimiter = '!', quoteCharacter = '`', textBlock = """
            t:/  keys: a/  database: -1         ! 3 ! not a number (expected: the cache's database
            t:/  key: a                         ! 2 ! 'key' (expected: one of keys,
            t:/keys: a                          ! 1 ! indented below t
            - t                                 ! 1 ! tables, each with its rule
            t:/  keys: a/t:/  keys: b           ! 3 ! 't' appears twice
            t:/  keys: a/  keys: b              ! 3 ! 'keys' appears twice
            t:/  keys: []                       ! 2 ! invalidates nothing
            t:/  keys: a/  tags: null           ! 3 ! not a string
            t:/  keys: {id}                     ! 2 ! not a string
            t:/  keys: [a:{id}]                 ! 2 ! "quotes"
            t:/  keys: "a/  tags: b/            ! 4 ! from line 2
            t:/\tkeys: a                        ! 2 ! indented by spaces
            t:/  keys: a/---/u:/  keys: b       ! 3 ! one document
            t:/  keys: a:{id}, b:{id}           ! 2 ! several as ["a", "b"]
            t:/  keys:/    a:{id}/    b:{id}    ! 3 ! several as ["a", "b"]
            t:/  tags: |/    a:{id}/            ! 2 ! a line break
            t:/  keys: “a:{id}”                 ! 2 ! curly quote
            t:/  keys: a\u001bb                 ! 2 ! U+001B
            t:/  keys:/  - a/  - "b:{id"        ! 4 ! {column} for a value
            t:/  keys: "{id}"                   ! 2 ! no fixed word
            t:/  caches: "{id}"                 ! 2 ! a cache's name
            t:/  spring: a                      ! 2 ! the method's arguments
            t:/  spring: a(Float x)             ! 2 ! argument 'Float x'
            t:/  keys: a/  query: [b, c]        ! 2 ! 2 queries
            t:/  keys: a/  query: SELECT\u00a01 ! 3 ! no-break space
            """)
    void errorNamesTheLineAndTheCause(String text, int line, String cause) {
        assertThatIOException()
                .isThrownBy(() -> parse(text.replace('/', '\n')))
                .withMessageStartingWith("rules.yml, line " + line + ": ")
                .withMessageContaining(cause);
    }

    @Large
    @Test
    void aliasesThatExplodeAndDeepNestingAreRefused() {
        StringBuilder doubling = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 100; i++) {
            doubling.append("a" + i + ": &a" + i + " [*a" + (i - 1) + ", *a" + (i - 1) + "]\n");
        }
        String repeating = "t: {tags: [&a " + "x".repeat(50_000) + ", *a".repeat(50_000) + "]}";
        for (String text : List.of(
                doubling.toString(), repeating, "t: &t {keys: *t}", "t: " + "[".repeat(20_000), "# only a comment")) {
            assertThatIOException().isThrownBy(() -> parse(text)).withMessageContaining("(expected: ");
        }
    }

    @Large
    @Test
    void damagedFileGivesRulesOrAnError() {
        Random random = new Random(47);
        List<String> pieces = List.of(
                "",
                "\n",
                " ",
                "\"",
                "'",
                "{",
                "}",
                "[",
                ":",
                "- ",
                "&a ",
                "*a",
                "!",
                "!%",
                "|9",
                "\\",
                "\"\\UFFFFFFFF\"",
                "\0",
                "\uD83D",
                "? ",
                "%",
                "(",
                ",");
        int refused = 0;
        for (int i = 0; i < 3_000; i++) {
            StringBuilder text = new StringBuilder(ALL_FIELDS);
            for (int damages = 1 + random.nextInt(3); damages > 0; damages--) {
                int at = random.nextInt(text.length());
                text.replace(at, at + random.nextInt(3), pieces.get(random.nextInt(pieces.size())));
            }
            try {
                assertThat(parse(text.toString())).isNotEmpty();
            } catch (IOException e) {
                assertThat(e.getMessage())
                        .as("%s", text)
                        .startsWith("rules.yml")
                        .contains("(expected: ");
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 2_900);
    }
}
