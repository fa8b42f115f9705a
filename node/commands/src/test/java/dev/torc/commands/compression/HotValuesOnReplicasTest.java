package dev.torc.commands.compression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Compression;
import dev.torc.store.Keyspace;
import dev.torc.store.SharedUses;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica cannot evict, so its primary makes the room for the values that it reads in parts. */
class HotValuesOnReplicasTest extends CompressionFixture {
    private static final int VALUES = 16;
    private static final int VALUE_BYTES = 40_000;
    private static final int PAGES = 10;

    @AutoClose
    private final CommandFixture primary = new CommandFixture();

    private final Compression atPrimary =
            primary.keyspace().compressionStarter().prepare();
    private final SharedUses.Peer toPrimary = cache.keyspace().sharedUses().newPeer();
    private final SharedUses.Peer fromReplica = primary.keyspace().sharedUses().newPeer();
    private final Random random = new Random(1);
    private final Set<String> replicated = new HashSet<>();

    private void write(String... words) {
        primary.run(words);
        cache.run(words);
        replicated.add(words[1]);
    }

    /** Gives both nodes the same data, and a limit that it fills by so many percent. */
    private void fillShard(int percent) {
        primary.server().process(new FakeProcess());
        primary.keyspace().memory().evictionPolicy(EvictionPolicy.VOLATILE_LRU, 5, 10, 1, primary.nowMs());
        atPrimary.mode(Compression.Mode.YES);
        for (int i = 0; i < 1_000; i++) {
            write("rpush", "filler:" + i, "x".repeat(1_000));
            write("expire", "filler:" + i, "100000");
        }
        for (int i = 0; i < VALUES; i++) {
            write("hset", "hash:" + i, "n", "1", "data", "milk".repeat(VALUE_BYTES / 4));
            write("set", "bits:" + i, "bits".repeat(VALUE_BYTES / 4));
        }
        for (int i = 0; i < PAGES; i++) {
            write("set", "page:" + i, "page".repeat(2_000));
        }
        atPrimary.drain();
        compression.drain();
        long limit = primary.keyspace().memory().usedBytesNow() * 100 / percent + 2 * VALUE_BYTES;
        primary.keyspace().memory().maxmemory(limit);
        memory.maxmemory(limit);
        cache.keyspace().hold(Keyspace.Hold.REPLICA, true);
        exchange();
    }

    /** Does what the link and both nodes' background threads do. */
    private void exchange() {
        if (primary.keyspace().sharedUses().areNeeded()) {
            byte[] reports = toPrimary.take();
            try (NativeBuffer batch = NativeBuffer.copyOf(reports)) {
                fromReplica.receive(batch.address(), reports.length, primary.nowMs());
            }
        }
        do {
            primary.keyspace().memory().evictSome(1_000, primary.nowMs(), random::nextLong);
        } while (atPrimary.work(random::nextLong));
        if (primary.keyspace().size() < replicated.size()) {
            replicated.removeIf(key -> primary.run("exists", key).equals(":0\r\n")
                    && cache.run("del", key).equals(":1\r\n"));
        }
        settle();
    }

    /** Reads at the replica only, and returns how many bytes it has decompressed for the command. */
    private long decompressedBytes(int seconds, String command) {
        long bytes = 0;
        for (int second = 0; second < seconds; second++) {
            for (int pass = 0; pass < 4; pass++) {
                for (int i = 0; i < PAGES; i++) {
                    cache.run("get", "page:" + i);
                }
                long reads = compression.stats().reads();
                for (int i = 0; i < VALUES; i++) {
                    assertThat(cache.run(command.replace("N", String.valueOf(i)).split(" ")))
                            .endsWith("1\r\n")
                            .doesNotContain("-");
                }
                bytes += (compression.stats().reads() - reads) * VALUE_BYTES;
                assertThat(memory.usedBytesNow()).isLessThan(memory.maxmemory() * 102 / 100);
                exchange();
            }
            atPrimary.tick();
            compression.tick();
        }
        return bytes;
    }

    @ParameterizedTest
    @CsvSource({"hget hash:N n, 100", "getbit bits:N 1, 100", "hget hash:N n, 72"})
    void repeatedPartialReadsAtAReplicaDecompressNothing(String command, int percentFull) {
        fillShard(percentFull);
        decompressedBytes(8, command);

        assertThat(decompressedBytes(45, command)).isZero();

        assertThat(atPrimary.stats().keys()).as("compressed at the primary").isEqualTo(VALUES + PAGES);
        cache.keyspace().hold(Keyspace.Hold.REPLICA, false);
        do {
            memory.evictSome(1_000, cache.nowMs(), random::nextLong);
        } while (compression.work(random::nextLong));
        assertThat(cache.keyspace().size())
                .as("after a failover")
                .isEqualTo(primary.keyspace().size());
    }

    @Test
    void thePrimaryCompressesAgainOnceTheReplicaStopsReading() {
        fillShard(100);
        decompressedBytes(8, "hget hash:N n");
        assertThat(atPrimary.stats().keys()).isEqualTo(VALUES + PAGES);

        for (int second = 0; second < 40; second++) {
            atPrimary.tick();
            exchange();
        }

        assertThat(atPrimary.stats().keys()).isEqualTo(2 * VALUES + PAGES);
    }

    @Test
    void onePassAtAReplicaEvictsNothing() {
        fillShard(100);
        long keys = primary.keyspace().size();

        for (int i = 0; i < VALUES; i++) {
            cache.run("hget", "hash:" + i, "n");
            exchange();
        }

        assertThat(atPrimary.stats().keys()).isEqualTo(2 * VALUES + PAGES);
        assertThat(primary.keyspace().size()).isEqualTo(keys);
    }

    @Test
    void aFullReplicaKeepsSomeValuesPlainThatAreReadInPartsAndLosesNoKeyWhenPromoted() {
        for (int i = 0; i < 20; i++) {
            cache.run("hset", "h:" + i, "n", "1", "data", "milk".repeat(2_500));
        }
        for (int i = 0; i < 2_000; i++) {
            cache.run("rpush", "filler:" + i, "x".repeat(1_000));
        }
        compression.drain();
        long limit = memory.usedBytesNow();
        memory.maxmemory(limit);
        cache.keyspace().hold(Keyspace.Hold.REPLICA, true);
        long reads = compression.stats().reads();

        for (int i = 0; i < READS; i++) {
            assertThat(cache.run("hget", "h:0", "n")).isEqualTo("$1\r\n1\r\n");
        }
        assertThat(compression.stats().reads() - reads).isEqualTo(2);

        for (int round = 0; round < 3; round++) {
            editHashes(20, "hget KEY n");
        }
        assertThat(memory.usedBytesNow()).isLessThan(limit + limit / 50);

        cache.keyspace().hold(Keyspace.Hold.REPLICA, false);
        settle();
        assertThat(memory.usedBytesNow()).isLessThanOrEqualTo(limit + limit / 400);
        assertThat(cache.keyspace().size()).isEqualTo(2_020);
    }
}
