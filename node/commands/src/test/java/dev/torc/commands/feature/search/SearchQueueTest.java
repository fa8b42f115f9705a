package dev.torc.commands.feature.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.call.environment.TaskPool;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SearchQueueTest {
    private static final int THREADS = 3;

    private final ArrayDeque<Runnable> started = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();
    private final SearchQueue queue = new SearchQueue(
            new TaskPool() {
                @Override
                public void after(long delayNs, Runnable task) {
                    started.add(task);
                }

                @Override
                public void stop() {
                    started.clear();
                }
            },
            THREADS);

    private void add(String user, int searches) {
        for (int i = 0; i < searches; i++) {
            queue.add(user, () -> done.add(user));
        }
    }

    private void runAll() {
        while (!started.isEmpty()) {
            assertThat(started).hasSizeLessThanOrEqualTo(THREADS);
            started.remove().run();
        }
    }

    @Test
    void oneUserLeavesAWorkerForOthers() {
        add("greedy", 100);
        assertThat(started).hasSize(THREADS - 1);

        add("other", 1);
        started.removeLast().run();

        assertThat(done).containsExactly("other");
    }

    @Test
    void usersTakeTurns() {
        add("first", 100);
        add("second", 100);
        add("third", 2);

        runAll();

        assertThat(done).hasSize(202);
        assertThat(done.lastIndexOf("third")).isLessThan(10);
        assertThat(queue.waiting()).isZero();
    }

    @Test
    void oneUserGetsHalfOfThePlaces() {
        add("first", SearchQueue.WAITING_MAX / 2 + THREADS - 1);
        assertThatThrownBy(() -> add("first", 1)).hasMessageStartingWith("TRYAGAIN too many searches");
        add("second", SearchQueue.WAITING_MAX / 2 + 1);
        assertThatThrownBy(() -> add("third", 1)).hasMessageStartingWith("TRYAGAIN too many searches");

        assertThat(queue.rejected()).isEqualTo(2);
    }
}
