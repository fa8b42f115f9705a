package dev.torc.follow.inspect;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.Work;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Gives invalidations that are on their way the time to arrive. */
record InvalidationWait(ClusterClient client, @Nullable String source, Duration grace) {
    private static final long LOOK_MS = 20;
    private static final long LAG_NS_MAX = Duration.ofMinutes(1).toNanos();

    /** A watermark that rises takes a step at least so often, also behind Debezium with its heartbeat. */
    private static final long STEP_NS_MAX = Duration.ofSeconds(5).toNanos();

    /** The clocks of the follower and a node may differ by so much. */
    private static final long SKEW_MS = 100;

    /** Only a watermark that was never set is older than this. */
    private static final long EVER_MS = Duration.ofDays(3_650).toMillis();

    private static final Pattern BEHIND = Pattern.compile("STALE .* ([0-9]{1,18}) ms");

    /** How a wait has ended. */
    enum End {
        /** The watermark has passed the moment. */
        FIGURE,
        /** The grace is over, and the cache has no watermark. */
        NO_FIGURE,
        /** The grace is over, and the watermark stands still or lags by more than a minute. */
        STALLED_FIGURE
    }

    /** Waits until all shards have the invalidations of all commits before this call, or else for the grace. */
    End await(Runnable progress) throws IOException {
        long beginNs = System.nanoTime();
        long graceNs = grace.toNanos();
        boolean hasWatermark = source != null && behindMs(source, EVER_MS) == 0;
        long movedNs = beginNs;
        long lastBehindMs = 0;
        while (true) {
            long nowNs = System.nanoTime();
            // REGION FRESH takes an age, so this machine's clock need not agree with the others.
            long ageMs = NANOSECONDS.toMillis(nowNs - beginNs) - SKEW_MS;
            if (source != null && hasWatermark && ageMs >= 0) {
                long behindMs = behindMs(source, ageMs);
                if (behindMs == 0) {
                    return End.FIGURE;
                }
                movedNs = behindMs < lastBehindMs ? nowNs : movedNs;
                lastBehindMs = behindMs;
            }
            if (nowNs - movedNs >= (hasWatermark ? Math.max(graceNs, STEP_NS_MAX) : graceNs)
                    || nowNs - beginNs >= Math.max(graceNs, LAG_NS_MAX)) {
                return hasWatermark ? End.STALLED_FIGURE : End.NO_FIGURE;
            }
            progress.run();
            Work.pause(LOOK_MS, MILLISECONDS);
        }
    }

    /** Returns 0 if no shard's watermark is older than an age, and otherwise the age of the oldest. */
    private long behindMs(String name, long ageMs) throws IOException {
        return Collections.max(client.atAll(node -> {
            RespValue reply = node.attempt("REGION", "FRESH", ageMs, name);
            if (!reply.isError()) {
                return 0L;
            }
            Matcher behind = BEHIND.matcher(reply.text());
            return behind.matches() ? Math.max(1, Long.parseLong(behind.group(1))) : Long.MAX_VALUE;
        }));
    }
}
