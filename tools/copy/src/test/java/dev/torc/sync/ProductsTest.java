package dev.torc.sync;

import static dev.torc.sync.SyncLab.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies between Redis 7.0, Redis 8, Valkey 9 and Torc. */
@Large
@Timeout(180)
class ProductsTest {
    private final SyncLab lab;

    ProductsTest(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @Nightly
    @ParameterizedTest
    @CsvSource({"redis8, torc", "valkey9, torc", "redis8, valkey9", "valkey9, redis8", "redis8, redis7"})
    void randomWritesArriveOverABrokenLinkAndARestart(String from, String to) throws IOException {
        RedisServer source = lab.start(from);
        int target = lab.port(to);
        RandomWriter writer = new RandomWriter(source, 11);
        if (!to.equals("redis7")) {
            writer.withFieldTimes();
        }
        writer.write(2_000);
        lab.follow(source.port(), target);
        lab.awaitEqual(source.port(), target); // before a FLUSHALL hides what the snapshot has brought
        writer.write(2_000);
        if (to.equals("torc")) {
            source.command("CLIENT", "KILL", "TYPE", "replica");
            writer.write(500);
            source.command("SAVE");
            writer.write(500); // the restart loses these writes
            lab.awaitEqual(source.port(), target);
            lab.restart(source);
        }
        lab.awaitEqual(source.port(), target);
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis8", "valkey9"})
    void fieldsKeepTheirTimesOnTheWayInAndBack(String product) throws IOException {
        RedisServer source = lab.start(product);
        RedisServer back = lab.start(product);
        int torc = lab.port("torc");
        for (int i = 0; i < 1_000; i++) {
            source.command("HSET", i < 3 ? "small" : "large", "f" + i, "v");
        }
        source.command("HPEXPIREAT", "small", "4000000000123", "FIELDS", "1", "f1");
        source.command("HPEXPIREAT", "large", "4000000000456", "FIELDS", "1", "f7");

        assertThat(run(source.port(), torc, "--switch=60")).startsWith("0 ");
        int second = lab.port("torc");
        assertThat(run(torc, second, "--switch=60")).startsWith("0 ");
        assertThat(run(second, back.port(), "--switch=60")).startsWith("0 ");

        assertThat(back.text("HPEXPIRETIME", "small", "FIELDS", "2", "f0", "f1"))
                .isEqualTo("[-1, 4000000000123]");
        assertThat(back.text("HPEXPIRETIME", "large", "FIELDS", "2", "f6", "f7"))
                .isEqualTo("[-1, 4000000000456]");
    }

    @Test
    void aLibraryOfValkeyWorksAfterASync() throws IOException {
        RedisServer source = lab.start("valkey9");
        source.command(
                "FUNCTION",
                "LOAD",
                "#!lua name=v\nserver.register_function('up', function(k) return server.call('incr', k[1]) end)");
        source.command("SET", "n", "41");
        int torc = lab.port("torc");

        assertThat(run(source.port(), torc, "--switch=60")).startsWith("0 ");

        try (RespConnection client = new RespConnection("127.0.0.1", torc)) {
            assertThat(client.expect("FCALL", "up", "1", "n").text()).isEqualTo("42");
        }
    }

    @Test
    void randomWritesPassThroughTorc() throws IOException {
        RedisServer source = lab.start("redis8");
        int torc = lab.port("torc");
        int last = lab.port("valkey9");
        RandomWriter writer = new RandomWriter(source, 14).withFieldTimes();
        lab.follow(source.port(), torc);
        writer.write(2_000);
        lab.follow(torc, last);
        int second = lab.port("torc");
        lab.follow(torc, second);
        writer.write(2_000);
        source.command("SWAPDB", "0", "1");
        writer.write(500);
        lab.awaitEqual(source.port(), last);
        lab.awaitEqual(source.port(), second);
    }

    @Test
    void checkComparesTheTimesOfFields() throws IOException {
        RedisServer one = lab.start("redis8");
        RedisServer other = lab.start("valkey9");
        one.command("HSETEX", "h", "PXAT", "4000000000001", "FIELDS", "1", "f", "v");
        other.command("HSETEX", "h", "PXAT", "4000000000002", "FIELDS", "1", "f", "v");
        assertThat(run(one.port(), other.port(), "check")).contains("h: its fields expire at other times");
    }

    @Test
    void whatTheTargetCannotStoreIsNamed() throws IOException {
        RedisServer source = lab.start("redis8");
        source.command("HSETEX", "h", "EX", "1000", "FIELDS", "1", "f", "v");
        source.command("ARSET", "a", "0", "v");
        assertThat(run(source.port(), lab.port("redis7"), "--switch=60"))
                .startsWith("1 ")
                .contains(
                        "types that the target may lack: array",
                        "1 key whose value the target cannot store",
                        "1 hash whose fields do not expire",
                        "'h'",
                        "'a'",
                        "no switch");
    }

    @Test
    void evictedKeysLeaveTheTarget() throws IOException {
        RedisServer source = lab.start("redis7", "--maxmemory", "4mb", "--maxmemory-policy", "allkeys-random");
        int target = lab.port("torc");
        lab.follow(source.port(), target);
        for (int i = 0; i < 600; i++) {
            source.command("SET", "key" + i, "x".repeat(10_000));
        }
        source.command("CONFIG", "SET", "maxmemory", "0");
        assertThat((Long) source.command("DBSIZE")).isLessThan(600);
        lab.awaitEqual(source.port(), target);
    }

    @Test
    void aKeyThatExpiresAtTheTargetBeforeItsRenewalArrivesStaysWhole() throws IOException {
        RedisServer source = lab.start("redis7");
        RedisServer target = lab.start("redis7");
        source.command("HSET", "session", "user", "ann");
        source.command("EXPIRE", "session", "1000");
        lab.follow(source.port(), target.port());
        target.command("PEXPIREAT", "session", "1"); // the old time has come at the target
        source.command("HSET", "session", "page", "2");
        source.command("EXPIRE", "session", "2000");
        lab.awaitEqual(source.port(), target.port());
    }
}
