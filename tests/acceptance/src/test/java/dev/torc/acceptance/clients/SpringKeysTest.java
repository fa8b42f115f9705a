package dev.torc.acceptance.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.client.KeyCodec;
import dev.torc.client.value.Envelope;
import dev.torc.client.value.FieldJson;
import dev.torc.client.value.ValueCodec;
import dev.torc.follow.rules.RulesFile;
import dev.torc.follow.rules.Template;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKeyGenerator;

/** {@code torc follow} names exactly the keys that the starter for Spring makes, without the client's code. */
class SpringKeysTest {
    private static final List<Object> ARGUMENTS = List.of(
            Integer.MIN_VALUE,
            17L,
            Long.MAX_VALUE,
            (short) -3,
            true,
            new UUID(-1, 17),
            LocalDate.of(2020, 1, 2),
            "",
            "plain",
            "\"a\",\"b\" \\n \\ / '",
            "ä€😀\u2028\uFEFF\uFFFD");

    private final ValueCodec<Object> values =
            new FieldJson(getClass().getClassLoader(), List.of("dev.torc.")).values(Object.class);
    private final KeyCodec<Object> keys = KeyCodec.of(values);

    private record Product(String name, BigDecimal price) {}

    private void assertSameKey(Object... arguments) throws IOException {
        List<String> signature = new ArrayList<>();
        Map<String, String> row = new HashMap<>();
        for (Object argument : arguments) {
            signature.add(argument.getClass().getSimpleName() + " c" + row.size());
            row.put("c" + row.size(), argument.toString());
        }
        String rule = "t: {spring: 'products(" + String.join(", ", signature) + ")'}";
        Template template = RulesFile.parse("rules.yml", rule).getFirst().keys().getFirst();
        String key = "products:" + keys.encode(SimpleKeyGenerator.generateKey(arguments));

        assertThat(template.of(row::get)).isEqualTo(key);
        assertThat(template.rowsOf(key)).containsExactly(row);
    }

    @Test
    void keysAreTheSameForNoOneAndTwoArgumentsOfEachType() throws IOException {
        assertSameKey();
        for (Object first : ARGUMENTS) {
            assertSameKey(first);
            for (Object second : ARGUMENTS) {
                assertSameKey(first, second);
            }
        }
    }

    @Test
    void keysAreTheSameForControlCharactersAndLongTexts() throws IOException {
        for (char c = 0; c < 0x100; c++) {
            assertSameKey("a" + c + "b");
        }
        assertSameKey("😀".repeat(5_000));
        assertSameKey("a" + "😀".repeat(5_000));
    }

    /** The inspector's ComparisonTest reads these forms. */
    @Test
    void valuesHaveTheFormsThatTheInspectorReads() {
        assertThat(List.of(17L, Optional.of("tea"), Optional.empty(), new Product("tea", new BigDecimal("1.50"))))
                .map(value -> new String(values.encode(value), UTF_8).replace(Product.class.getName(), "x.P"))
                .containsExactly(
                        "[\"java.lang.Long\",17]",
                        "{\"@class\":\"dev.torc.client.value.FieldJson$Present\",\"value\":\"tea\"}",
                        "{\"@class\":\"dev.torc.client.value.FieldJson$Present\",\"value\":null}",
                        "{\"@class\":\"x.P\",\"name\":\"tea\",\"price\":[\"java.math.BigDecimal\",1.50]}");
        Envelope envelope = new Envelope(7, 10);
        assertThat(List.of(
                        envelope.wrap("a".getBytes(UTF_8)),
                        envelope.wrap("a".repeat(40).getBytes(UTF_8)),
                        envelope.wrap(null)))
                .map(HexFormat.of()::formatHex)
                .containsExactly("9e010000000761", "9e0200000007000000281f6101000f506161616161", "9e0300000007");
    }
}
