package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterOverridesTest {
    private static final long MB = 1 << 20;
    private static final String FILE = "timeout 7\n";

    private final Settings settings = new Settings("/");

    ClusterOverridesTest() {
        settings.load(FILE, _ -> "", _ -> false);
        settings.memory.limitByDefault(100 * MB);
    }

    private void override(String name, @Nullable String value) {
        assertThat(settings.overrides.apply(Map.of(name, Optional.ofNullable(value))))
                .isEmpty();
    }

    @Test
    void aRewriteKeepsTheNodesOwnValuesAndRefusesWhatARestartWouldUndo() {
        override("timeout", "30");
        override("maxmemory", "50mb");
        settings.overrides.defaultMaxMemory(80 * MB);
        assertThat(settings.set(List.of("hz", "20"), true)).isNull();
        assertThat(settings.rewrite(FILE)).contains("timeout 7", "hz 20").doesNotContain("maxmemory");

        assertThat(settings.set(List.of("timeout", "9"), true)).isNull();
        assertThatThrownBy(() -> settings.rewrite(FILE)).hasMessageContaining("cluster-wide value of timeout");
    }

    @Test
    void theShardsLimitYieldsToEveryValueThatAnOperatorSets() {
        NumberSetting limit = settings.memory.maxMemory;
        override("maxmemory", "50mb");
        settings.overrides.defaultMaxMemory(80 * MB);
        assertThat(limit.longValue()).isEqualTo(50 * MB);
        override("maxmemory", null);
        assertThat(limit.longValue()).isEqualTo(80 * MB);
        settings.overrides.defaultMaxMemory(90 * MB);
        assertThat(limit.longValue()).isEqualTo(90 * MB);

        assertThat(settings.set(List.of("maxmemory", "60mb"), true)).isNull();
        settings.overrides.defaultMaxMemory(70 * MB);
        assertThat(limit.longValue()).isEqualTo(60 * MB);
    }

    @Test
    void rejectedChangesDoNotHoldUpOthersThatDependOnEachOther() {
        settings.network.maxClients.onChange(() -> "too many files");
        settings.regions.region.onChange(() -> settings.regions.regions.isDefault() ? "unknown region" : null);

        assertThat(settings.overrides.apply(new TreeMap<>(Map.of(
                        "maxclients", Optional.of("99999"),
                        "of-a-newer-version", Optional.of("yes"),
                        "region", Optional.of("eu"),
                        "regions", Optional.of("eu=1")))))
                .containsOnlyKeys("maxclients", "of-a-newer-version");

        assertThat(settings.network.maxClients.isDefault()).isTrue();
        assertThat(settings.regions.region.value()).isEqualTo("eu");
    }

    @Test
    void everyAllowedSettingAcceptsTheTextThatItShows() {
        List<Settings.Pair> before = settings.get(List.of("*"));
        Map<String, Optional<String>> all = settings.all().stream()
                .filter(setting -> new ClusterScope(settings).allows(setting.name()))
                .collect(Collectors.toMap(Setting::name, setting -> Optional.of(setting.text())));

        assertThat(all).containsKeys("compression", "save", "notify-keyspace-events", "min-replicas-to-ack");
        assertThat(settings.overrides.apply(all)).isEmpty();
        assertThat(settings.get(List.of("*"))).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "requirepass, x, is a secret",
        "databases, 4, restart the nodes",
        "port, 1, specific to a node",
        "dir, /, specific to a node",
        "slave-announce-ip, a, specific to a node",
        "tls-replication, yes, specific to a node",
        "appendonly, no, which files a node loads",
        "cluster-node-timeout, 1, torc cluster node-timeout",
        "maxmemory-polcy, x, the nearest is 'maxmemory-policy'",
        "maxmemory-policy, x, invalid value for maxmemory-policy",
        "maxmemory, 500, is in bytes"
    })
    void refusalsGiveAdvice(String name, String value, String advice) {
        assertThatThrownBy(() -> settings.overrides.preview(Map.of(name, Optional.of(value))))
                .hasMessageContaining(advice);
    }
}
