package dev.torc.app.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class HeartbeatTest {
    @Test
    void aChildIsKilledWhenItStopsEchoing() throws Exception {
        Process child = new ProcessBuilder(
                        "sh",
                        "-c",
                        "for beat in $(seq 40); do read -r _; echo $0; done; echo freezing; kill -STOP $$",
                        Lifeline.ECHO)
                .start();
        List<String> events = new CopyOnWriteArrayList<>();
        try {
            new Heartbeat(child, Duration.ofMillis(100)).follow(events::add, () -> events.add("frozen"));

            assertThat(events).containsExactly("freezing", "frozen");
            assertThat(child.waitFor()).isEqualTo(128 + 9);
        } finally {
            child.destroyForcibly();
        }
    }
}
