package dev.torc.console.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceFiguresTest {
    @Test
    void theSlowestShardCountsAndShardsWithoutAFigureAreNamed() {
        SourceFigures figures = new SourceFigures();
        figures.add(
                "s1", Map.of("source_database_my-shop", "behind_ms=900", "region_us", "behind_ms=5,unconfirmed_ms=70"));
        figures.add("s2", Map.of("source_database_my-shop", "behind_ms=200", "region_events_applied", "3"));

        assertThat(figures.toJson())
                .containsExactly(
                        Map.of("kind", "database", "name", "my-shop", "behindMs", 900L, "unknownAt", List.of()),
                        Map.of("kind", "region", "name", "us", "behindMs", 5L, "unknownAt", List.of("s2")));
    }
}
