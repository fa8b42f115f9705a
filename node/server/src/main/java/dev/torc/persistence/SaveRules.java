package dev.torc.persistence;

import dev.torc.settings.PersistenceSettings;
import dev.torc.settings.SaveSetting;
import dev.torc.text.Plural;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Decides when a snapshot or a rewrite of the journal is made without a command: {@code save} points,
 * {@code auto-aof-rewrite-*}, a journal without a base, and retries after a failure.
 *
 * <p><b>Threads.</b> Any that hold {@link Saves}' lock. Nothing here locks or waits.
 */
final class SaveRules {
    private static final long RETRY_SAVE_MS = 5_000;
    private static final long RETRY_REWRITE_MS = 60_000;
    private static final int RETRY_DOUBLINGS_MAX = 6;

    private final PersistenceSettings settings;
    private final SnapshotMaker maker;
    private final LiveJournal live;
    private final JournalBase base;
    private final LongSupplier wallMs;
    private final BooleanSupplier slotsMove;
    private final double patience;
    private final Logger log;

    /**
     * @param slotsMove whether the cluster's slots move between shards. All its nodes have many changes then, and would
     *     all save at the same time, which slows the moves down and clients too
     * @param patience how many times later than otherwise this server saves meanwhile; different on each
     */
    SaveRules(
            PersistenceSettings settings,
            SnapshotMaker maker,
            LiveJournal live,
            JournalBase base,
            LongSupplier wallMs,
            BooleanSupplier slotsMove,
            double patience,
            Logger log) {
        this.settings = settings;
        this.maker = maker;
        this.live = live;
        this.base = base;
        this.wallMs = wallMs;
        this.slotsMove = slotsMove;
        this.patience = patience;
        this.log = log;
    }

    /**
     * Whether a {@code save} point is reached.
     *
     * @param failures snapshots that failed since one succeeded
     * @param triedMs when the last one ended, Unix milliseconds
     */
    boolean isSaveDue(int failures, long triedMs) {
        long nowMs = wallMs.getAsLong();
        if (failures > 0 && nowMs - triedMs < RETRY_SAVE_MS) {
            return false;
        }
        long changes = maker.changesSinceSave();
        long seconds = (long) ((nowMs - maker.lastSaveMs()) / 1000.0 / patience());
        for (SaveSetting.Point point : settings.save.value()) {
            if (changes >= point.changes() && changes > 0 && seconds > point.seconds()) {
                log.info(
                        "Taking a snapshot after {} in {}",
                        Plural.of(point.changes(), "change"),
                        Plural.of(point.seconds(), "second"));
                return true;
            }
        }
        return false;
    }

    /** Returns a number that changes with each write. */
    long progress() {
        return maker.changesSinceSave() + base.journalBytes();
    }

    private double patience() {
        return slotsMove.getAsBoolean() ? patience : 1;
    }

    /**
     * Whether the journal has no base, and so does not count, has grown too much behind it, or holds an expired
     * compression dictionary.
     *
     * @param failures rewrites that failed since one succeeded
     * @param triedMs when the last one ended, Unix milliseconds
     */
    boolean isRewriteDue(int failures, long triedMs) {
        if (live.directory() == null) {
            return false;
        }
        long sinceTriedMs = wallMs.getAsLong() - triedMs;
        if (base.bytes() == 0) {
            return failures == 0 || sinceTriedMs >= RETRY_SAVE_MS;
        }
        long retryMs = RETRY_REWRITE_MS << Math.min(failures, RETRY_DOUBLINGS_MAX);
        if (failures > 0 && sinceTriedMs < retryMs) {
            return false;
        }
        if (base.hasExpiredDictionary()) {
            log.info("Rewriting the journal to remove an expired compression dictionary");
            return true;
        }
        long percentage = settings.rewritePercentage.longValue();
        if (percentage == 0) {
            return false;
        }
        long bytes = base.journalBytes();
        double growth = 100.0 * bytes / Math.max(1, base.bytesAfterRewrite()) - 100;
        if (bytes <= settings.rewriteMinSize.longValue() || growth < percentage * patience()) {
            return false;
        }
        log.info("Rewriting the journal, which has grown by {}%", (long) growth);
        return true;
    }
}
