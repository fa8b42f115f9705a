package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAccumulator;

/** A client library that sends INCR every few milliseconds, and what happens to it. */
abstract class Counting implements AutoCloseable {
    /** The time-out of each command. */
    static final Duration TIMEOUT = Duration.ofSeconds(3);

    final String key;
    final Set<String> notices = ConcurrentHashMap.newKeySet();
    final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Queue<Long> replies = new ConcurrentLinkedQueue<>();
    private final LongAccumulator longestMs = new LongAccumulator(Math::max, 0);

    Counting(String key) {
        this.key = key;
    }

    final void replied(long value, long afterMs) {
        replies.add(value);
        longestMs.accumulate(afterMs);
    }

    final Duration longestWait() {
        return Duration.ofMillis(longestMs.get());
    }

    /** Waits until some more commands have ended, well or not. */
    final void awaitProgress() {
        int before = replies.size() + failures.size();
        TestCluster.await(key + " counts").until(() -> replies.size() + failures.size() > before + 20);
    }

    /** Sends no more commands, and waits for the end of all. */
    abstract void finish() throws Exception;

    @Override
    public abstract void close();

    /** Checks that no command has failed, and that each has run once. */
    final void assertUnharmed() throws Exception {
        finish();
        assertThat(Set.copyOf(failures)).as("failures of %s", key).isEmpty();
        assertThat(Set.copyOf(replies)).as("replies to %s", key).hasSameSizeAs(replies);
        assertThat(replies.stream().max(Long::compare)).as("last of %s", key).contains((long) replies.size());
    }
}
