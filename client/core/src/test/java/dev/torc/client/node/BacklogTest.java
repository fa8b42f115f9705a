package dev.torc.client.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.client.error.UnavailableException;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private static final int WAITING_MAX = 10;

    private record Task(long dueMs, Runnable action) {}

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueMs));
    private long nowMs;
    private int scheduled;
    private boolean overdue;

    private final Backlog backlog = new Backlog(
            new Backlog.Limits(WAITING_MAX, TimeUnit.SECONDS.toNanos(5)),
            new ScheduledThreadPoolExecutor(0) {
                @Override
                public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
                    scheduled++;
                    tasks.add(new Task(nowMs + unit.toMillis(delay), action));
                    return null;
                }
            },
            () -> overdue = true);

    private void passUntil(long ms) {
        while (!tasks.isEmpty() && tasks.peek().dueMs <= ms) {
            Task next = tasks.remove();
            nowMs = next.dueMs;
            next.action.run();
        }
        nowMs = ms;
    }

    @Test
    void manyRequestsShareATimerAndAnIdleConnectionHasNone() {
        for (int i = 0; i < 1_000; i++) {
            backlog.add(1);
            backlog.remove();
        }
        passUntil(60_000);

        assertThat(scheduled).isOne();
        assertThat(overdue).isFalse();
    }

    @Test
    void aReplyIsOverdueByItsOwnRequestsAge() {
        backlog.add(1);
        passUntil(1_000);
        backlog.add(1);
        passUntil(4_999);
        backlog.remove();

        passUntil(5_999);
        assertThat(overdue).isFalse();
        passUntil(6_100);
        assertThat(overdue).isTrue();
    }

    @Test
    void aConnectionThatIsNeverIdleIsNotOverdue() {
        backlog.add(1);
        for (int second = 1; second <= 60; second++) {
            passUntil(second * 1_000L);
            backlog.add(1);
            backlog.remove();
        }

        assertThat(overdue).isFalse();
    }

    @Test
    void refusedRequestsCountNeitherAsWaitingNorAsReplies() {
        backlog.add(WAITING_MAX);
        passUntil(1_000);

        assertThatThrownBy(() -> backlog.add(WAITING_MAX)).isInstanceOf(UnavailableException.class);
        backlog.remove();
        backlog.add(1);

        assertThatThrownBy(() -> backlog.add(1)).isInstanceOf(UnavailableException.class);
        passUntil(5_100);
        assertThat(overdue).isTrue();
    }

    @Test
    void aBatchAboveTheLimitGoesOnlyAlone() {
        backlog.add(1);
        assertThatThrownBy(() -> backlog.add(WAITING_MAX + 1)).isInstanceOf(UnavailableException.class);

        backlog.remove();
        backlog.add(WAITING_MAX + 1);

        assertThatThrownBy(() -> backlog.add(1)).isInstanceOf(UnavailableException.class);
    }
}
