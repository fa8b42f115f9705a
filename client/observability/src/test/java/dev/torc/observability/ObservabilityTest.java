package dev.torc.observability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.peers.Large;
import dev.torc.testing.TorcExtension;
import io.lettuce.core.RedisClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Large
class ObservabilityTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @RegisterExtension
    static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

    private static Torc connect() {
        return connect(Duration.ofMinutes(1));
    }

    private static Torc connect(Duration timeout) {
        return Torc.builder(TORC.uri())
                .timeout(timeout)
                .observer(new CallSpans(TELEMETRY.getOpenTelemetry()))
                .connect();
    }

    @Test
    void eachCallIsASpan() {
        try (Torc torc = connect()) {
            Cache<String, String> cache = torc.cache("users", String.class).build();
            cache.put("42", "ann");
            cache.getIfPresent("42");
        }

        List<SpanData> spans = TELEMETRY.getSpans();
        assertThat(spans).extracting(SpanData::getName).contains("SET users", "GET users");
        assertThat(spans)
                .allSatisfy(span -> assertThat(span.getAttributes().get(AttributeKey.stringKey("db.system.name")))
                        .isEqualTo("redis"));
        assertThat(spans.toString()).doesNotContain("ann");
    }

    @Test
    void onlySeveralCommandsAreABatch() {
        try (Torc torc = connect()) {
            Cache<String, String> cache = torc.cache("users", String.class).build();
            cache.getIfPresent("1");
            cache.getAllPresent(List.of("1", "2", "3"));
        }

        AttributeKey<Long> size = AttributeKey.longKey("db.operation.batch.size");
        assertThat(TELEMETRY.getSpans())
                .extracting(SpanData::getName, span -> span.getAttributes().get(size))
                .containsExactly(tuple("GET users", null), tuple("PIPELINE GET users", 3L));
    }

    @Test
    void errorsOfTheServerHaveTheirCode() {
        try (Torc torc = connect();
                RedisClient redis = RedisClient.create(TORC.uri())) {
            redis.connect().sync().lpush("users:1", "no string");
            Cache<String, String> cache = torc.cache("users", String.class).build();
            assertThatThrownBy(() -> cache.find("1")).isInstanceOf(ServerException.class);
        }

        assertThat(TELEMETRY.getSpans())
                .extracting(span -> span.getAttributes().get(AttributeKey.stringKey("db.response.status_code")))
                .containsExactly("WRONGTYPE");
    }

    @Test
    void callsThatFailAreErrors() {
        try (Torc torc = connect(Duration.ofSeconds(10))) {
            Cache<String, String> cache = torc.cache("users", String.class).build();
            cache.put("42", "ann");
            TORC.server().kill();
            assertThatThrownBy(() -> cache.put("43", "eve")).isInstanceOf(TorcException.class);
        } finally {
            TORC.server().restart();
        }

        assertThat(TELEMETRY.getSpans())
                .extracting(span -> span.getStatus().getStatusCode())
                .contains(StatusCode.ERROR);
    }

    @Test
    void metersShowHitsAndMisses() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (Torc torc = connect()) {
            Cache<String, String> cache = torc.cache("users", String.class).build();
            new CacheMeters(cache).bindTo(registry);
            cache.put("42", "ann");
            cache.getIfPresent("42");
            cache.getIfPresent("43");
            cache.getIfPresent("44");

            assertThat(gets(registry, "hit")).isEqualTo(1);
            assertThat(gets(registry, "miss")).isEqualTo(2);
            assertThat(registry.get("cache.puts").functionCounter().count()).isEqualTo(1);
        }
    }

    private static double gets(SimpleMeterRegistry registry, String result) {
        return registry.get("cache.gets")
                .tag("cache", "users")
                .tag("result", result)
                .functionCounter()
                .count();
    }
}
