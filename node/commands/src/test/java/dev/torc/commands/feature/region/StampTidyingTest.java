package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.store.Keyspace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StampTidyingTest {
    private static final long DAY_MS = 86_400_000;

    private final Region eu = new Region("eu", "region-replicate", "*");
    private final Keyspace keyspace = eu.commands.keyspace();
    private final LocalRegion regions = LocalRegion.of(eu.commands.server());

    @AfterEach
    void check() {
        eu.close();
    }

    /** Does a whole round. */
    private void tidy() {
        eu.commands.advance(10_000);
        while (regions.tidying().run(eu.commands.nowMs())) {}
    }

    private long stamps() {
        for (int i = 0; i < keyspace.partitions(); i++) {
            keyspace.expireSome(i, eu.commands.nowMs(), 1_000_000);
        }
        return keyspace.size(keyspace.hidden());
    }

    @Test
    void stampsOfMissingKeysAreForgottenAfterADay() {
        for (int i = 0; i < 500; i++) {
            eu.run("set stays:" + i + " v");
            eu.run("set deleted:" + i + " v");
            eu.run("del deleted:" + i);
            eu.run("set short:" + i + " v px 5");
        }
        tidy();
        assertThat(stamps()).isEqualTo(1_500);
        eu.commands.advance(DAY_MS);
        assertThat(stamps()).isEqualTo(500);
        eu.run("flushall");
        assertThat(stamps()).as("a flush is local").isEqualTo(500);
        tidy();
        eu.commands.advance(DAY_MS + 1);
        assertThat(stamps()).isZero();
    }

    @Large
    @Test
    void theirMemoryHasABudget() {
        eu.commands.run("config", "set", "region-deletes-memory", "1mb");
        for (int second = 0; second < 200; second++) {
            for (int i = 0; i < 200; i++) {
                eu.run("del " + "name".repeat(10) + ":" + second + ":" + i);
                eu.run("set " + "name".repeat(10) + ":" + second + ":" + i + " v");
                eu.run("del " + "name".repeat(10) + ":" + second + ":" + i);
            }
            eu.commands.advance(400_000);
        }
        assertThat(keyspace.size(keyspace.hidden())).isEqualTo(40_000);
        for (int round = 0; round < 10; round++) {
            tidy();
        }
        assertThat(regions.figures().missingBytes()).isBetween(700_000L, 1L << 20);
        assertThat(regions.figures().forgotten.sum()).isGreaterThan(10_000);
        String last = "name".repeat(10) + ":199:1";
        assertThat(eu.event(last)).as("the latest are kept").isNotEmpty();
    }

    @Test
    void membersThatChangedLongAgoHaveNoStamps() {
        for (int i = 0; i < 1_000; i++) {
            eu.run("sadd s member:" + i);
        }
        long used = keyspace.memory().usedBytesNow();
        eu.commands.advance(DAY_MS);
        eu.run("sadd s last");
        tidy();
        assertThat(keyspace.memory().usedBytesNow()).isLessThan(used - 20_000);
        try (Region us = new Region("us", "region-replicate", "*")) {
            us.commands.advance(DAY_MS);
            eu.tell(us, "s");
            assertThat(us.run("scard s")).isEqualTo(":1001\r\n");
        }
    }
}
