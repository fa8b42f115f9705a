package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.torc.client.Torc;
import dev.torc.observability.CacheMeters;
import dev.torc.observability.CallSpans;
import dev.torc.testing.TorcExtension;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MetersTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @RegisterExtension
    static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

    @Test
    void hitIsCountedAndTraced() {
        var registry = new SimpleMeterRegistry();
        var builder = Torc.builder(TORC.uri()).observer(new CallSpans(TELEMETRY.getOpenTelemetry()));
        try (Torc torc = builder.timeout(Duration.ofSeconds(10)).connect()) {
            var users = torc.cache("users", String.class).build();
            new CacheMeters(users).bindTo(registry);
            users.put("42", "Ann");

            users.getIfPresent("42");

            var hits = registry.get("cache.gets").tag("result", "hit").functionCounter();
            assertEquals(1, hits.count());
            assertEquals("CLIENT", TELEMETRY.getSpans().get(0).getKind().name());
        }
    }
}
