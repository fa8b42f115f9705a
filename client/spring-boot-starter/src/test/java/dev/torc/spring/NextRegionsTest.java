package dev.torc.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class NextRegionsTest {
    @Test
    void eachRegionIsAListOfAddresses() {
        Map<String, String> given =
                Map.of("torc.next-regions[0]", "redis://a,redis://b", "torc.next-regions[1]", "redis://c");
        TorcProperties properties = new Binder(new MapConfigurationPropertySource(given))
                .bind("torc", TorcProperties.class)
                .get();
        assertThat(properties.getNextRegions())
                .isEqualTo(List.of(List.of("redis://a", "redis://b"), List.of("redis://c")));
    }
}
