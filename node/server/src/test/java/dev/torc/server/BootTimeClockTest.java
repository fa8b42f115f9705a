package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.OnLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BootTimeClockTest {
    /** {@code /proc/uptime} counts sleep too. */
    @Test
    @OnLinux
    void countsFromTheStartOfTheMachine() throws IOException {
        long before = BootTimeClock.millis();
        String seconds = Files.readString(Path.of("/proc/uptime")).split(" ")[0];
        long after = BootTimeClock.millis();
        assertThat((long) (Double.parseDouble(seconds) * 1000)).isBetween(before - 20, after + 20);
    }
}
