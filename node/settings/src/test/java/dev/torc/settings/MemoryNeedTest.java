package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryNeedTest {
    private static final long MB = 1L << 20;

    private final Settings settings = new Settings("/");
    private final MemoryNeed need = new MemoryNeed(settings, 2, 0);

    private void start(String file, long machineBytes) {
        settings.load(file, path -> "", name -> false);
        need.divide(machineBytes);
    }

    @ParameterizedTest
    @ValueSource(longs = {512, 800, 1024, 2048, 4096, 16_384, 262_144})
    void aServerWithoutSettingsFitsIntoItsContainer(long megabytes) {
        start("", megabytes * MB);
        assertThat(need.mostBytes()).isLessThanOrEqualTo(megabytes * MB);
        assertThat(settings.memory.maxMemory.longValue()).isBetween(megabytes * MB / 4, megabytes * MB / 4 * 3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly yes\nrepl-backlog-size 64mb", "cluster-managers 127.0.0.1:2181"})
    void changesForDiskAndReplicasAreCountedToo(String file) {
        start(file, 1024 * MB);
        assertThat(settings.memory.maxMemory.longValue()).isLessThan(400 * MB);
        assertThat(need.mostBytes()).isBetween(1000 * MB, 1024 * MB);
    }

    @ParameterizedTest
    @ValueSource(longs = {512, 1024, 4096, 262_144})
    void aJournalLeavesTheSameRoomForData(long megabytes) {
        Settings without = new Settings("/");
        new MemoryNeed(without, 2, 0).divide(megabytes * MB);
        start("appendonly yes", megabytes * MB);

        assertThat(settings.memory.maxMemory.longValue()).isEqualTo(without.memory.maxMemory.longValue());
        assertThat(need.mostBytes()).isLessThanOrEqualTo(megabytes * MB);
    }

    @ParameterizedTest
    @ValueSource(longs = {100, 1000, 3000, 100_000})
    void theMemoryThatAShortageAsksForHoldsTheData(long dataMb) {
        start("appendonly yes", 400 * MB);
        String asked = need.shortage(dataMb * MB).replaceFirst(".* container (\\d+) MB.*", "$1");

        Settings next = new Settings("/");
        new MemoryNeed(next, 2, 0).divide(Long.parseLong(asked) * MB);
        assertThat(next.memory.maxMemory.longValue()).isBetween(dataMb * MB, dataMb * MB * 3 / 2);
    }

    @Test
    void whatIsGivenHolds() {
        start("maxmemory 900mb\nnetwork-memory 400mb", 1024 * MB);
        assertThat(settings.memory.maxMemory.longValue()).isEqualTo(900 * MB);
        assertThat(settings.network.networkMemory.longValue()).isEqualTo(400 * MB);
        assertThat(need.usualBytes()).isEqualTo((900 + 180 + 200) * MB);
    }

    @Test
    void manyLoopsAndTheirYoungGenerationAreCountedToo() {
        MemoryNeed large = new MemoryNeed(settings, 64, 128 * MB);
        large.divide(4096 * MB);

        long data = settings.memory.maxMemory.longValue();
        assertThat(large.usualBytes()).isEqualTo(data + data / 5 + (200 + 120 + 128) * MB);
        assertThat(large.mostBytes()).isBetween(4090 * MB, 4096 * MB);
    }

    @Test
    void withoutALimitNobodyKnows() {
        start("maxmemory 0", 1024 * MB);
        assertThat(need.usualBytes()).isZero();
    }
}
