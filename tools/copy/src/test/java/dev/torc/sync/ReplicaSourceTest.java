package dev.torc.sync;

import static dev.torc.sync.SyncLab.run;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source with replicas is read at one of them. */
@Large
@Timeout(180)
class ReplicaSourceTest {
    private final SyncLab lab;

    ReplicaSourceTest(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis7", "redis8", "valkey9"})
    void theReplicaIsReadUntilItLosesItsPrimary(String product) throws IOException {
        RedisServer primary = lab.start(product);
        RedisServer replica = lab.replicaOf(primary, product);
        int target = lab.port("torc");
        primary.command("SELECT", "2");
        primary.command("INCR", "n");
        lab.follow(primary.port(), target);
        primary.command("INCR", "n"); // only the replica's snapshot names this command's database
        lab.awaitEqual(primary.port(), target);
        RandomWriter writer = new RandomWriter(primary, 13);
        writer.write(1_000);
        assertThat(replica.text("INFO", "stats")).contains("sync_full:1");

        replica.command("REPLICAOF", "127.0.0.1", Integer.toString(FreePort.find()));
        writer.write(1_000);
        lab.awaitEqual(primary.port(), target);
        assertThat(primary.text("INFO", "stats")).contains("sync_full:1", "sync_partial_ok:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"+psync", "-psync"})
    void aClustersReplicaIsRead(String right) throws IOException {
        String bus = Integer.toString(FreePort.find());
        RedisServer primary = lab.start("redis7", "--cluster-enabled", "yes", "--cluster-port", bus);
        RedisServer replica =
                lab.start("redis7", "--cluster-enabled", "yes", "--cluster-port", Integer.toString(FreePort.find()));
        primary.command("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        replica.command("CLUSTER", "MEET", "127.0.0.1", Integer.toString(primary.port()), bus);
        soon().until(() -> replica.text("CLUSTER", "REPLICATE", primary.text("CLUSTER", "MYID"))
                .equals("OK"));
        soon().until(() -> primary.text("SET", "a", "1").equals("OK"));
        SyncLab.awaitReplica(primary, replica);
        replica.command("ACL", "SETUSER", "default", right);
        int target = lab.port("torc");

        lab.follow(primary.port(), target);
        primary.command("EXPIRE", "a", "1000");

        soon().until(() -> !SyncLab.ask(target, "TTL", "a").startsWith("-"));
        soon().until(() -> replica.text("INFO", "commandstats").contains("cmdstat_exec"));
        assertThat(primary.text("INFO", "commandstats")).doesNotContain("cmdstat_dump");
        lab.awaitEqual(primary.port(), target);
    }

    @Test
    void aSwitchPausesThePrimary() throws IOException {
        RedisServer primary = lab.start("redis7");
        primary.command("SET", "a", "1");
        RedisServer replica = lab.replicaOf(primary, "redis7");
        assertThat(run(replica.port(), lab.port("redis7"), "--switch=60"))
                .startsWith("1 ")
                .contains("no switch", "is a replica");
        assertThat(run(primary.port(), lab.port("redis7"), "--switch=60"))
                .startsWith("0 ")
                .contains("reading from the replica", "Now");
        assertThat(run(primary.port(), lab.port("redis7"), "--switch=60", "--from-primary"))
                .startsWith("0 ")
                .doesNotContain("reading from the replica");
    }
}
