package dev.torc.console.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "[", "[1,]", "[1}", "{\"a\"}", "{\"a\": 1", "{} {}", "\"a", "1e9999999999", "\0{\0}"})
    void whatIsNotOneValueIsABadRequest(String text) {
        assertThatThrownBy(() -> JsonReader.read(text))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("invalid JSON at character");
    }

    @Test
    void bytesThatAreNoUtf8AreRefused() {
        byte[] latin1 = {'"', (byte) 0xE4, '"'};
        assertThatThrownBy(() -> JsonReader.read(latin1, new HeapBudget(new AtomicLong())))
                .hasMessage("the body is not in UTF-8");
    }

    @Test
    void anErrorNamesItsPlace() {
        assertThatThrownBy(() -> JsonReader.read("[\"€\" 2]")).hasMessageContaining("at character 6 ");
    }

    @Test
    void levelsAndNumbersAreBounded() {
        assertThatThrownBy(() -> JsonReader.read("[".repeat(100))).hasMessageContaining("64 levels");
        assertThatThrownBy(() -> JsonReader.read("[" + "1".repeat(2_000) + "]")).hasMessageContaining("1000");
    }

    @Test
    void aFieldsNameMayBeLong() throws IOException {
        String name = "€".repeat(100_000);
        assertThat(JsonReader.read("{\"" + name + "\": [1, 0.5, true, null]}"))
                .isEqualTo(Map.of(name, Arrays.asList(1L, 0.5, true, null)));
    }
}
