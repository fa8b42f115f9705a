package dev.torc.topology.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RoomTest {
    private static List<ShardLoad> loads(long leavingBytes, long maxBytes) {
        return List.of(
                new ShardLoad("small", 1, 0, 700, maxBytes),
                new ShardLoad("large", 3, 0, 700, 3 * maxBytes),
                new ShardLoad("leaving", 1, 0, leavingBytes, maxBytes));
    }

    @Test
    void eachShardNeedsRoomForItsOwnDataAndItsShareOfTheRest() {
        assertThat(Room.lacking(loads(800, 1_000), List.of("leaving"))).isEmpty();
        assertThat(Room.lacking(loads(840, 1_000), List.of("leaving")))
                .contains(new ShardLoad("small", 1, 0, 910, 1_000));
    }

    @Test
    void shardsWithoutALimitHaveRoom() {
        assertThat(Room.lacking(loads(1L << 40, 0), List.of("leaving"))).isEmpty();
    }
}
