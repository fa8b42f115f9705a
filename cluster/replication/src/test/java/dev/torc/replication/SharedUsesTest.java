package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes of a shard that is short of memory learn which keys the others serve. */
class SharedUsesTest {
    private static final String[] COUNTING = {"maxmemory-policy allkeys-lfu", "lfu-log-factor 0", "lfu-decay-time 0"};

    @Test
    void aReadAtAnyNodeCountsAtAllOthers(@TempDir Path directory) throws IOException {
        try (Node primary = new Node(directory, "primary", COUNTING);
                Node one = new Node(directory, "one", COUNTING);
                Node two = new Node(directory, "two", COUNTING)) {
            one.follow(primary);
            two.follow(primary);
            primary.ask("debug populate 4000 key 1000");
            primary.ask("config set maxmemory " + Long.parseLong(primary.info("used_memory")) * 5 / 4);
            FollowTest.awaitTrue(() -> one.digest() == primary.digest()
                    && two.digest() == primary.digest()
                    && one.isLinked()
                    && two.isLinked());
            String unread = primary.ask("object freq key:0");

            FollowTest.awaitTrue(() -> {
                primary.ask("incr writes");
                one.ask("get key:1");
                primary.ask("get key:2");
                return !primary.ask("object freq key:1").equals(unread)
                        && !two.ask("object freq key:1").equals(unread)
                        && !two.ask("object freq key:2").equals(unread);
            });

            // A batch of more keys than are prefetched together.
            FollowTest.awaitTrue(() -> {
                primary.ask("incr writes");
                int counted = 0;
                for (int i = 100; i < 200; i++) {
                    one.ask("get key:" + i);
                    counted += two.ask("object freq key:" + i).equals(unread) ? 0 : 1;
                }
                return counted == 100;
            });

            assertThat(two.ask("object freq key:0")).isEqualTo(unread);
        }
    }

    @Test
    void anIdlePrimaryMakesRoomForTheValuesThatItsReplicaReadsInParts(@TempDir Path directory) throws IOException {
        String[] settings = {"maxmemory-policy allkeys-lru", "compression yes", "repl-ping-replica-period 3600"};
        int values = 20;
        try (Node primary = new Node(directory, "primary", settings);
                Node replica = new Node(directory, "replica", settings)) {
            primary.ask("debug populate 30000 key 100");
            for (int i = 0; i < values; i++) {
                primary.ask("setbit bits:" + i + " 800000 1");
            }
            replica.follow(primary);
            for (Node node : List.of(primary, replica)) {
                FollowTest.awaitTrue(() -> node.info("compressed_keys").equals("" + values)
                        && node.info("compression_in_progress").equals("0"));
            }
            long limit = Long.parseLong(primary.info("used_memory"));
            primary.ask("config set maxmemory " + limit);
            replica.ask("config set maxmemory " + limit);

            FollowTest.awaitTrue(() -> {
                for (int i = 0; i < values; i++) {
                    replica.ask("getbit bits:" + i + " 7");
                }
                return replica.info("compressed_keys").equals("0");
            });

            assertThat(Long.parseLong(replica.info("used_memory"))).isLessThan(limit * 102 / 100);
            assertThat(Long.parseLong(primary.info("evicted_keys"))).isGreaterThan(5_000);
        }
    }
}
