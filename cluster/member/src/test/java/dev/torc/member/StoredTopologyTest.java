package dev.torc.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Topology;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

class StoredTopologyTest {
    @Test
    void aTopologyWhoseWriteWasPutOffIsStoredAtTheEnd(@TempDir Path directory) {
        try (StoredTopology stored = new StoredTopology(directory, NOPLogger.NOP_LOGGER)) {
            stored.note(Topology.EMPTY);
            assertThat(directory).isEmptyDirectory();
        }
        assertThat(directory.resolve(StoredTopology.FILE)).isNotEmptyFile();
    }
}
