package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.compression.TripleData;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Uses real processes and managers. {@code CompressedMoveTest} checks the same within one JVM. */
@Nightly
@Timeout(300)
class MovingCompressedValuesTest {
    @Test
    void aShardReceivesThreeTimesItsMemory(@TempDir Path home) throws IOException {
        try (GrowingCluster cluster = new GrowingCluster(
                        home,
                        1,
                        1,
                        "--maxmemory",
                        Integer.toString(TripleData.MEMORY_BYTES),
                        "--maxmemory-policy",
                        "allkeys-lru");
                RespConnection source = new RespConnection(TestCluster.HOST, cluster.port(0), 60_000);
                RespConnection target = new RespConnection(TestCluster.HOST, cluster.port(1), 60_000)) {
            TripleData.fill(source);
            target.expect("CONFIG", "SET", "maxmemory", Integer.toString(TripleData.MEMORY_BYTES / 2));
            cluster.addShard();
            cluster.awaitBalance();
            long moved = TripleData.intactKeys(target);
            assertThat(moved).isGreaterThan(TripleData.KEYS * 2 / 5);
            assertThat(TripleData.intactKeys(source)).isEqualTo(TripleData.KEYS - moved);
        }
    }
}
