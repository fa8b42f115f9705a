package dev.torc.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.client.error.ValueException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CodecFailuresTest {
    record Row(Object value) {}

    @Test
    void valuesThatWouldChangeAreRefusedByPutAndReturnedByLoads() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri())
                        .timeout(Duration.ofSeconds(60))
                        .connect()) {
            Cache<String, Row> rows = torc.cache("rows", Row.class)
                    .bulkLoader(keys -> Map.of("b", new Row(6L)))
                    .build(key -> new Row(5L));

            assertThatThrownBy(() -> rows.put("a", new Row(5L))).isInstanceOf(ValueException.class);
            assertThat(rows.get("a")).isEqualTo(new Row(5L));
            assertThat(rows.getAll(List.of("b"))).containsEntry("b", new Row(6L));

            assertThat(rows.getIfPresent("a")).isNull();
            assertThat(rows.statistics().codecFailures()).isEqualTo(3);
            rows.put("a", new Row("text"));
            assertThat(rows.getIfPresent("a")).isEqualTo(new Row("text"));
        }
    }

    @Test
    void unreadableValuesAreCounted() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri())
                        .timeout(Duration.ofSeconds(60))
                        .connect()) {
            torc.cache("rows", String.class).build().put("a", "no JSON");
            Cache<String, Row> rows = torc.cache("rows", Row.class).build();

            assertThat(rows.getIfPresent("a")).isNull();

            assertThat(rows.statistics().codecFailures()).isEqualTo(1);
        }
    }
}
