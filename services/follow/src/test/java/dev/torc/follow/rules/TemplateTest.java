package dev.torc.follow.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    @ValueSource(strings = {"a:{", "a:}", "a:{}", "a:{b{c}", "a:{id}}", "a:{{id}"})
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
