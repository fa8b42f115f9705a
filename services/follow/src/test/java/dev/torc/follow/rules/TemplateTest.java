package dev.torc.follow.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From a row to its name, and back. */
class TemplateTest {
    @Test
    void valuesStayTextAndFixedTextIsNoPattern() {
        Template template = Template.parse("a*[{{{id}}}]:{the name}");

        assertThat(template.columns()).containsExactly("id", "the name");
        assertThat(template.of(Map.of("id", "{id}", "the name", "*")::get)).isEqualTo("a*[{{id}}]:*");
        assertThat(template.of(Map.of("id", "1")::get)).isNull();
        assertThat(template.pattern()).isEqualTo("a\\*\\[{*}\\]:*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a:{", "a:}", "a:{}", "a:{b{c}", "a:{id}}", "a:{{id}", "{({a})}", "{({a})|md4}", "{({a}"})
    void braceWithoutPartnerIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Template.parse(text))
                .withMessageContaining(text);
    }

    @Test
    void nameIsReadBackOrIsAmbiguous() {
        Template pair = Template.parse("p:{a}:{b}");

        assertThat(pair.rowsOf("p:1:")).containsExactly(Map.of("a", "1", "b", ""));
        assertThat(pair.rowsOf("p:1:2:3")).hasSize(2);
        assertThat(pair.rowsOf("p:1")).isEmpty();
        assertThat(Template.parse("{a}:{a}").rowsOf("1:2")).isEmpty();
        assertThat(SpringKey.parse("c(String a)").rowsOf("c:\"a\"b\"")).isEmpty();
        assertThat(SpringKey.parse("c(String a)").rowsOf("c:\"a\\\"")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            k:{a|lower},              k:abc,                                      k:*
            k:{e|upper},              k:É,                                        k:*
            k:{a|lower|md5},          k:900150983cd24fb0d6963f7d28e17f72,         k:????????????????????????????????
            k:{a|lower|md5|upper},    k:900150983CD24FB0D6963F7D28E17F72,         k:????????????????????????????????
            k:{(a{b|lower}c)|sha1},   k:a9993e364706816aba3e25717850c26c9cd0d89d, k:????????????????????????????????????????
            k:{({{({b})}})|lower}:{b}, k:{(b)}:B,                                 k:*:*
            """)
    void filtersMakeNamesThatAreReadBack(String text, String name, String pattern) {
        Template template = Template.parse(text);

        assertThat(template.of(Map.of("a", "aBc", "b", "B", "e", "é")::get)).isEqualTo(name);
        assertThat(template.of(_ -> null)).isNull();
        assertThat(template.pattern()).isEqualTo(pattern);
        assertThat(template).hasToString(text);
        assertThat(template.rowsOf(name)).hasSize(1);
    }

    @Test
    void filteredPartIsNotTakenForItsColumn() {
        assertThat(Template.parse("k:{a|lower}").rowsOf("k:x")).containsExactly(Map.of("a|lower", "x"));
        assertThat(Template.parse("k:{a|lower}").rowsOf("k:X")).isEmpty();
        assertThat(Template.parse("k:{a|md5}").rowsOf("k:" + "g".repeat(32))).isEmpty();
        assertThat(Template.parse("k:{({a}:{b})|md5}").columns()).containsExactly("a", "b");
    }

    @Test
    void barsAndParenthesesStayInNamesOfColumns() {
        assertThat(Template.parse("{a|b}{(c)}{|md5}{d|e|md5}{f\\|lower}{g\\|h}{i\\|md5|md5}")
                        .columns())
                .containsExactly("a|b", "(c)", "|md5", "d|e", "f|lower", "g\\|h", "i|md5");
    }

    @Test
    void groupsHaveABoundedDepth() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Template.parse("{(".repeat(100_000) + "{a}"))
                .withMessageContaining("at most 8 groups");
    }

    /** Source offsets store a digest of the meaning. Another text would invalidate all tables at an upgrade. */
    @Test
    void meaningChangesOnlyWithWhatIsInvalidated() throws IOException {
        String rule = "t:\n  keys: ['k:{a|b}:{{{c}}}']\n  tags: ['g:{c}']\n";

        assertThat(meaning(rule)).isEqualTo("[t, [k:{a|b}:{{{c}}}], [g:{c}], [table:t], [k:*:{*}]]");
        assertThat(List.of(
                        meaning(rule),
                        meaning(rule + "  database: 0"),
                        meaning(rule + "  database: 1"),
                        meaning(rule.replace("a|b", "a|b|lower")),
                        meaning(rule.replace("a|b", "a|b\\|lower"))))
                .doesNotHaveDuplicates();
    }

    private static String meaning(String yaml) throws IOException {
        return RulesFile.parse("rules.yml", yaml).getFirst().meaning();
    }

    @Test
    void manyColumnsDoNotExplode() {
        assertThat(Template.parse("{a}:".repeat(30) + "!").rowsOf(":".repeat(1_000)))
                .isEmpty();
    }

    @Test
    void randomTemplatesKeepTheirTextAndFindTheirRows() {
        Random random = new Random(47);
        List<String> pieces = List.of("{a}", "{b}", "{", "}", "{{", "}}", ":", "\"", "\\", "\n", "x", "😀");
        int unique = 0;
        for (int i = 0; i < 5_000; i++) {
            String text = text(random, pieces);
            Template template;
            try {
                template = i % 5 == 0 ? SpringKey.parse("c(String a, String b)") : Template.parse(text);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasMessageContaining("expected");
                continue;
            }
            assertThat(Template.parse(template.toString()).toString()).isEqualTo(template.toString());
            String a = text(random, pieces);
            String b = text(random, pieces);
            Row row = column -> column.equals("a") ? a : b;
            List<Map<String, String>> rows = template.rowsOf(Objects.requireNonNull(template.of(row)));
            assertThat(rows).as(text).isNotEmpty();
            if (rows.size() == 1) {
                unique++;
                rows.getFirst().forEach((column, value) -> assertThat(value).isEqualTo(row.text(column)));
            }
        }
        assertThat(unique).isGreaterThan(2_000);
    }

    private static String text(Random random, List<String> pieces) {
        return String.join(
                "",
                random.ints(random.nextInt(6), 0, pieces.size())
                        .mapToObj(pieces::get)
                        .toList());
    }
}
