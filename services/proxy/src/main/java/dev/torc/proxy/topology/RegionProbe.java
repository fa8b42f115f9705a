package dev.torc.proxy.topology;

import dev.torc.protocol.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Asks the nodes of one region whether they are there, and how far behind the other regions they are. One thread only.
 */
final class RegionProbe {
    private static final int ASKED_MAX = 8;
    private static final Pattern NAME = Pattern.compile("(?m)^region:(\\S+)");

    private final NodeLogin login;
    private final long timeoutMs;
    private String name = "";

    /** The last reply to INFO regions, or null if no node has answered the last question. */
    private @Nullable String info;

    /** When the region began to answer, or to fail. */
    private long sinceNanos = System.nanoTime();

    private long askedNanos = sinceNanos;

    RegionProbe(NodeLogin login, long timeoutMs) {
        this.login = login;
        this.timeoutMs = timeoutMs;
    }

    /** Asks primaries first, since only they know how far behind the region is. */
    void ask(Placement placement) throws InterruptedException {
        String now = firstAnswer(placement.shards().stream().map(Shard::primary).toList());
        if (now == null) {
            now = firstAnswer(placement.shards().stream()
                    .flatMap(shard -> shard.replicas().stream())
                    .toList());
        }
        askedNanos = System.nanoTime();
        if (answers() != (now != null)) {
            sinceNanos = askedNanos;
        }
        info = now;
        Matcher own = NAME.matcher(now == null ? "" : now);
        if (own.find()) {
            name = own.group(1);
        }
    }

    /** Asks one random node, and several more only if it fails. */
    private @Nullable String firstAnswer(List<NodeAddress> nodes) throws InterruptedException {
        List<Callable<String>> questions = new ArrayList<>();
        nodes.forEach(node -> questions.add(() -> info(node)));
        Collections.shuffle(questions);
        String answer = any(questions.stream().limit(1).toList());
        return answer != null
                ? answer
                : any(questions.stream().skip(1).limit(ASKED_MAX).toList());
    }

    private static @Nullable String any(List<Callable<String>> questions) throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return questions.isEmpty() ? null : threads.invokeAny(questions);
        } catch (ExecutionException e) {
            return null;
        }
    }

    private String info(NodeAddress node) throws IOException {
        try (RespClient client = login.connect(node)) {
            return client.call("INFO", "regions").text();
        }
    }

    boolean answers() {
        return info != null;
    }

    /** Whether no node has answered for the time-out. */
    boolean isLost() {
        return !answers() && isSteady();
    }

    /** Whether this region has answered for the time-out, and is less than the time-out behind the one in use. */
    boolean isBack(RegionProbe used) {
        if (info == null || !isSteady()) {
            return false;
        }
        Matcher behind = Pattern.compile("region_" + Pattern.quote(used.name) + ":behind_ms=([0-9]{1,18})")
                .matcher(info);
        return used.name.isEmpty() || behind.find() && Long.parseLong(behind.group(1)) < timeoutMs;
    }

    private boolean isSteady() {
        return TimeUnit.NANOSECONDS.toMillis(askedNanos - sinceNanos) >= timeoutMs;
    }
}
