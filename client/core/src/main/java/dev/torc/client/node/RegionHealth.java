package dev.torc.client.node;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the servers of one region have answered lately. Times are those of {@link System#nanoTime}. Thread-safe. */
final class RegionHealth {
    private static final Pattern NAME = Pattern.compile("(?m)^region:(\\S+)");
    private static final Pattern BEHIND = Pattern.compile("(?m)^region_(\\S+):behind_ms=([0-9]{1,12}),");

    /** For each other region, the time before which all its writes have arrived here. */
    private final Map<String, Long> heardNanos = new HashMap<>();

    private final long timeoutNanos;
    private String name = "";

    /** Whether a server has answered since the region was lost, or since the start. */
    private boolean isUp;

    private long upSinceNanos;
    private long answeredNanos;
    private boolean isFailing;
    private long failingSinceNanos;
    private boolean isLost;

    RegionHealth(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** @param info a server's reply to INFO */
    synchronized void answered(String info, long nowNanos) {
        upSinceNanos = isUp ? upSinceNanos : nowNanos;
        answeredNanos = nowNanos;
        isUp = true;
        isFailing = false;
        isLost = false;
        Matcher own = NAME.matcher(info);
        if (own.find()) {
            name = own.group(1);
        }
        for (Matcher other = BEHIND.matcher(info); other.find(); ) {
            heardNanos.put(other.group(1), nowNanos - TimeUnit.MILLISECONDS.toNanos(Long.parseLong(other.group(2))));
        }
    }

    /** Notes a failed question. One dead server among live ones changes nothing, since answers come in between. */
    synchronized void failed(long nowNanos) {
        failingSinceNanos = isFailing ? failingSinceNanos : nowNanos;
        isFailing = true;
        isLost = nowNanos - failingSinceNanos >= timeoutNanos;
        isUp &= !isLost;
    }

    /** Returns the servers' setting {@code region}, or an empty text if they have none. */
    synchronized String name() {
        return name;
    }

    synchronized boolean answers() {
        return isUp && !isFailing;
    }

    /** Returns whether all questions have failed for the time-out. */
    synchronized boolean isLost() {
        return isLost;
    }

    /**
     * Returns whether this region has answered for the time-out, and is less than the time-out behind another one.
     *
     * @param other name of the region in use, or an empty text
     */
    synchronized boolean isBack(String other) {
        Long heard = heardNanos.get(other);
        boolean isCurrent = other.isEmpty() || heard != null && answeredNanos - heard < timeoutNanos;
        return answers() && answeredNanos - upSinceNanos >= timeoutNanos && isCurrent;
    }
}
