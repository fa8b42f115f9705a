package dev.torc.follow.apply;

import dev.torc.server.admin.Exposition;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a follower does and has done, for its log, its line of progress and its metrics. Any thread. */
public final class FollowStatus {
    private static final Logger LOG = LoggerFactory.getLogger(FollowStatus.class);
    private static final long REMINDER_NS = TimeUnit.MINUTES.toNanos(1);

    final AtomicLong rows = new AtomicLong();
    final AtomicLong keys = new AtomicLong();
    final AtomicLong tags = new AtomicLong();
    final AtomicLong tables = new AtomicLong();
    final AtomicLong gaps = new AtomicLong();

    private final String source;
    private volatile boolean isActive;
    private volatile long heardMs;
    private volatile long backlogBytes = -1;
    private volatile long limitBytes = -1;
    private @Nullable String problem;
    private @Nullable String advice;
    private long toldNs;

    /** @param name the follower's name, which its source has in the cache too */
    public FollowStatus(String name) {
        this.source = "database:" + name;
    }

    /** Returns the name of the source in the shards' marks. */
    public String source() {
        return source;
    }

    /** Notes what keeps the watermark from rising. The log gets it once a minute. */
    public synchronized void stoppedBy(String what) {
        if (!what.equals(problem) || System.nanoTime() - toldNs > REMINDER_NS) {
            LOG.warn("The watermark of {} is stalled: {}", source, VisibleText.ofLines(what));
            toldNs = System.nanoTime();
        }
        problem = what;
    }

    /**
     * Notes what an administrator should mend although the watermark rises. The log gets it once.
     *
     * @param what null if there is nothing any more
     */
    public synchronized void advise(@Nullable String what) {
        if (what != null && !what.equals(advice)) {
            LOG.warn("The setup of {} needs attention:\n{}", source, VisibleText.ofLines(what));
        }
        advice = what;
    }

    public synchronized @Nullable String advice() {
        return advice;
    }

    /** Notes that all shards have stored a later time. */
    synchronized void heard(long timeMs) {
        heardMs = timeMs;
        if (problem != null) {
            LOG.info("The watermark of {} is advancing again", source);
            problem = null;
        }
    }

    /** Notes that another follower has the work, and with it any problem. */
    synchronized void standsBy() {
        problem = null;
        advice = null;
    }

    void active(boolean active) {
        isActive = active;
    }

    /** Notes how much log the database keeps for this follower, and how much it would keep at most. */
    public void backlog(long bytes, long limit) {
        backlogBytes = bytes;
        limitBytes = limit;
    }

    public boolean isActive() {
        return isActive;
    }

    public synchronized @Nullable String problem() {
        return problem;
    }

    public long gaps() {
        return gaps.get();
    }

    /** Returns a line for people. */
    public String line(long nowMs) {
        String state = !isActive
                ? "not reading"
                : heardMs == 0 ? "catching up" : String.format(Locale.ROOT, "%,d ms behind", nowMs - heardMs);
        return String.format(
                Locale.ROOT,
                "%s: %s; %s invalidated %s and %s; %s",
                source,
                state,
                Plural.grouped(rows.get(), "row has", "rows have"),
                Plural.grouped(keys.get(), "key"),
                Plural.grouped(tags.get(), "tag"),
                Plural.grouped(tables.get(), "whole table"));
    }

    /** Returns a text that changes when {@link #line} does, except for the lag. */
    public String activity() {
        return List.of(isActive, heardMs == 0, rows.get(), tables.get()).toString();
    }

    /** Returns the page for Prometheus. */
    public String metrics() {
        String[] label = {"source", source};
        Exposition page = new Exposition()
                .gauge("torc_follow_active", "1 while this follower reads the changes.", isActive ? 1 : 0, label)
                .gauge(
                        "torc_follow_problem",
                        "1 while something stops the watermark.",
                        problem() == null ? 0 : 1,
                        label)
                .gauge(
                        "torc_follow_advice",
                        "1 while the setup needs attention, although the watermark advances.",
                        advice() == null ? 0 : 1,
                        label)
                .counter("torc_follow_rows_total", "Changed rows that were read.", rows.get(), label)
                .counter("torc_follow_keys_total", "Keys that were invalidated.", keys.get(), label)
                .counter("torc_follow_tags_total", "Tags that were invalidated.", tags.get(), label)
                .counter("torc_follow_tables_total", "Tables that were invalidated whole.", tables.get(), label)
                .counter("torc_follow_gaps_total", "Times that changes were missing in the log.", gaps.get(), label);
        if (backlogBytes >= 0) {
            page.gauge("torc_follow_slot_backlog_bytes", "Log that PostgreSQL keeps for the slot.", backlogBytes, label)
                    .gauge("torc_follow_slot_limit_bytes", "Backlog at which the slot is lost.", limitBytes, label);
        }
        return page.text();
    }
}
