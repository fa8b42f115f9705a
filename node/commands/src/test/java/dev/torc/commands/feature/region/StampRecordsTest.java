package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class StampRecordsTest {
    @Test
    void aCounterKeepsThePartsOfAllPossibleRegions() {
        KeyState state = KeyState.UNKNOWN;
        for (int region = 1; region <= 255; region++) {
            state = state.added(
                    Record.STRING, region, Stamp.of(1, region), BigDecimal.ZERO, BigDecimal.valueOf(region));
        }
        try (CommandFixture commands = new CommandFixture();
                NativeBuffer name = NativeBuffer.copyOf("k")) {
            Key key = new Key().set(name.address(), 1, commands.keyspace().hasher());
            Partition partition = commands.keyspace().partitionOf(key);
            StampRecords stamps = new StampRecords(commands.keyspace());
            partition.lock();
            try {
                stamps.write(partition, key, state, Record.NEVER, commands.nowMs());
                assertThat(stamps.read(partition, key, commands.nowMs(), null)).isEqualTo(state);
            } finally {
                partition.unlock();
            }
        }
    }
}
