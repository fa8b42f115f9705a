package dev.torc.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FieldJsonTest {
    record Product(int id, String name, List<String> colours, Map<String, BigDecimal> prices, Instant since) {}

    enum Size {
        SMALL,
        LARGE {
            @Override
            public String toString() {
                return "large";
            }
        }
    }

    /** As made for Java's serialisation: no getters, and no constructor that fits the fields. */
    static class Shape {
        private final String name;
        private transient int visits = 7;

        Shape(int corners) {
            name = "with " + corners + " corners";
        }

        @Override
        public boolean equals(Object other) {
            return other != null && other.getClass() == getClass() && ((Shape) other).name.equals(name);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, visits);
        }
    }

    static class Square extends Shape {
        Square() {
            super(4);
        }
    }

    private final FieldJson json = new FieldJson(getClass().getClassLoader(), List.of("dev.torc.client."));

    static List<Object> values() {
        return List.of(
                new Product(7, "chair", List.of("red", "blue"), Map.of("EUR", new BigDecimal("12.50")), Instant.EPOCH),
                new Product(8, "table", List.of(), Map.of(), Instant.ofEpochMilli(1)),
                new Shape(3),
                new Square(),
                Size.SMALL,
                Size.LARGE,
                "text",
                7,
                7L,
                1.5,
                true,
                new Date(5),
                new URI[][] {{URI.create("urn:a")}},
                List.of(1L, "two", new Square()),
                Set.of(1),
                Map.of("a", List.of(1, 2, 3)),
                List.of());
    }

    @ParameterizedTest
    @MethodSource("values")
    void valuesComeBackAsTheyWere(Object value) {
        ValueCodec<Object> codec = json.values(Object.class);

        assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
    }

    @Test
    void equalKeysHaveEqualText() {
        ValueCodec<Object> codec = json.values(Object.class);

        assertThat(codec.encode(Map.of("a", 1, "b", 2, "c", 3)))
                .isEqualTo(codec.encode(Map.of("c", 3, "b", 2, "a", 1)));
        assertThat(codec.encode(new Square())).isNotEqualTo(codec.encode(new Shape(4)));
    }

    @Test
    void classesThatNobodyAllowedAreNotMade() {
        byte[] evil = "[\"javax.swing.JButton\",{}]".getBytes(UTF_8);
        byte[] asProperty = "{\"@class\":\"java.util.logging.FileHandler\"}".getBytes(UTF_8);

        assertThatThrownBy(() -> json.values(Object.class).decode(evil)).hasMessageContaining("javax.swing.JButton");
        assertThatThrownBy(() -> json.values(Object.class).decode(asProperty)).hasMessageContaining("FileHandler");
    }
}
