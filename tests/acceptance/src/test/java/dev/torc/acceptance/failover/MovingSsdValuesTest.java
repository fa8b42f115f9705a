package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Slots move to a new shard. Their values lie on an SSD, and take three times the new shard's memory. */
@Nightly
@Timeout(300)
class MovingSsdValuesTest {
    @Test
    void valuesMoveFromOneSsdToTheOther(@TempDir Path home) throws IOException {
        String[] options = SsdValues.options(TestCluster.OWN_DIRECTORY).toArray(String[]::new);
        try (GrowingCluster cluster = new GrowingCluster(home, 1, 1, options);
                RespConnection source = new RespConnection(TestCluster.HOST, cluster.port(0), 60_000);
                RespConnection target = new RespConnection(TestCluster.HOST, cluster.port(1), 60_000)) {
            SsdValues.fill(source);
            cluster.addShard();
            cluster.awaitBalance();
            assertThat(SsdValues.figure(target, "ssd_keys")).isGreaterThan(SsdValues.KEYS / 5);
            assertThat(SsdValues.figure(target, "used_memory_peak")).isLessThan(2 * SsdValues.MEMORY_BYTES);
            List<Integer> moved = SsdValues.present(target, SsdValues::value);
            assertThat(SsdValues.present(source, SsdValues::value)).hasSize(SsdValues.KEYS - moved.size());
        }
    }
}
