package dev.torc.app.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.app.process.Supervisor.End;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final List<String> news = new CopyOnWriteArrayList<>();
    private final AtomicInteger starts = new AtomicInteger();
    private final AtomicInteger stops = new AtomicInteger();

    @Test
    void aChildThatNeverStartsIsReportedOnceAndGivenUp() {
        Supervisor.Child child = _ -> {
            throw new IOException("the disk is full");
        };
        try (Supervisor supervisor = new Supervisor("manager", child, news::add)) {
            assertThatThrownBy(supervisor::awaitStart).hasMessage("manager cannot start: the disk is full");
            await().atMost(PATIENCE).until(() -> news.size() == 2);
            assertThat(supervisor.startProblem()).isEqualTo("the disk is full");
            assertThat(supervisor.failure()).contains("given up", "the disk is full");
            assertThat(news).containsExactly("manager cannot start: the disk is full", supervisor.failure());
        }
    }

    @Test
    void aFailedRunIsClosedBeforeTheNextStarts() {
        Supervisor.Child child = onEnd -> {
            assertThat(stops).hasValue(starts.get());
            if (starts.incrementAndGet() == 1) {
                onEnd.accept(new End("failed", true, ""));
            }
            return stops::incrementAndGet;
        };
        try (Supervisor supervisor = new Supervisor("manager", child, news::add)) {
            await().atMost(PATIENCE).until(() -> !news.isEmpty());
            assertThat(news).containsExactly("manager failed; started again");
            assertThat(supervisor.pid()).isEqualTo(ProcessHandle.current().pid());
        }
        assertThat(starts).hasValue(2);
        assertThat(stops).hasValue(2);
    }
}
