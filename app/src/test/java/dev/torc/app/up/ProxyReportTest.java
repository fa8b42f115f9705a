package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.process.ChildStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ProxyReportTest {
    private final List<String> log = new ArrayList<>();
    private final AtomicReference<List<String>> problems = new AtomicReference<>(List.of());
    private final AtomicLong nowNs = new AtomicLong();
    private final ProxyReport report =
            new ProxyReport(new Notices(now -> problems.set(List.copyOf(now)), log::add), nowNs::get);

    @Test
    void anUnavailablePortIsAProblemOfTheMachineUntilTheProxyRestarts() {
        report.update(new ChildStatus(0, "", true, 0, List.of("Port 26380 is unavailable.")));
        assertThat(problems.get()).containsExactly("Port 26380 is unavailable.");
        report.update(ChildStatus.NONE);
        assertThat(problems.get()).isEmpty();
    }

    @Test
    void evictedClientsCauseOneWarningPerMinute() {
        report.update(evicted(0));
        assertThat(log).isEmpty();
        report.update(evicted(1));
        report.update(evicted(2));
        nowNs.set(TimeUnit.MINUTES.toNanos(1));
        report.update(evicted(2));
        assertThat(log).singleElement().asString().contains("Raise --memory");
        report.update(evicted(3));
        assertThat(log).hasSize(2);
    }

    private static ChildStatus evicted(long clients) {
        return new ChildStatus(0, "", true, clients, List.of());
    }
}
