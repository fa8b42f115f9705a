package dev.torc.follow.apply;

import dev.torc.follow.rules.Rule;
import dev.torc.nodes.Cluster;
import dev.torc.retry.Backoff;
import dev.torc.store.marks.Marks;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The change data capture consumer: invalidates what a source's changes affect, and records its progress in each
 * shard's {@link Marks}. It keeps no state itself.
 *
 * <p><b>Why no stale value survives.</b> A source advances past a change only after delivering it at a time when it was
 * visible to all database readers. The invalidation then removes stored values and voids the leases of loads in flight,
 * and any later load reads the new row. The offsets advance after the invalidations, in the same journal, and only if
 * the shard has lost nothing in between.
 *
 * <p>Recovery is always the same: reread the offsets, and replay the log from the lowest. If the log cannot say what
 * changed, whole tables are invalidated. A failing shard is skipped until it responds again; see {@link Shards}.
 */
public final class DatabaseFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseFollower.class);

    private static final Duration START_PATIENCE = Duration.ofMinutes(1);

    /** How often a position is stored while its time stands still. */
    private static final long STORE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_MIN_MS = 50;
    private static final long PAUSE_MAX_MS = 1_000;

    private final ChangeSource source;
    private final List<Rule> rules;
    private final Cluster cluster;
    private final MissingShards missing;
    private final FollowStatus status;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Thread thread = Thread.ofPlatform().name("follower").daemon().unstarted(this::run);
    private final Backoff pauseMs = new Backoff(PAUSE_MIN_MS, PAUSE_MAX_MS);
    private boolean standsBy;

    /** The log in which this follower has stored marks last. */
    private @Nullable LogName lastLog;

    private DatabaseFollower(ChangeSource source, List<Rule> rules, Cluster cluster, FollowStatus status) {
        this.source = source;
        this.rules = rules;
        this.cluster = cluster;
        this.missing = new MissingShards(cluster, status.source());
        this.status = status;
    }

    /**
     * Checks the source and the cluster, and follows on a thread of its own. The follower closes the source.
     *
     * @throws IOException if one of them cannot be reached, or is not set up
     */
    public static DatabaseFollower start(ChangeSource source, List<Rule> rules, Cluster cluster, FollowStatus status)
            throws IOException {
        DatabaseFollower follower = new DatabaseFollower(source, rules, cluster, status);
        try {
            source.check();
            cluster.retry(START_PATIENCE, _ -> Shards.open(cluster, status.source(), follower.missing))
                    .close();
            follower.missing.requireNoRefusal();
        } catch (IOException e) {
            source.close();
            throw e;
        }
        follower.thread.start();
        return follower;
    }

    /** Whether the thread still works. It ends by itself only through a fault of this program. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    private void run() {
        try (source) {
            do {
                attempt();
            } while (!closing.await(pauseMs.increase(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() {
        try {
            if (source.isFree()) {
                standsBy = false;
                follow();
            } else if (!standsBy) {
                LOG.info("Another follower is reading {}. Standing by", status.source());
                standsBy = true;
            } else {
                status.standsBy();
            }
        } catch (ChangedException e) {
            LOG.info("Reading again from the shards' source offsets: {}", e.getMessage());
            pauseMs.reset();
        } catch (IOException e) {
            if (!isClosing()) {
                status.stoppedBy(Problem.of(e));
            }
        } finally {
            status.active(false);
        }
    }

    private void follow() throws IOException {
        try (Shards shards = Shards.open(cluster, status.source(), missing);
                ChangeSource.Reading reading = source.open(shards.lowest())) {
            status.active(true);
            CacheInvalidator invalidator = new CacheInvalidator(shards, rules, status);
            bridgeGaps(reading, shards, invalidator);
            lastLog = reading.log();
            ChangeBatch batch = new ChangeBatch();
            while (!isClosing()) {
                Marks position = applyRows(reading, batch, invalidator);
                invalidator.tables(batch.tables(), shards.all());
                batch.clearTables();
                long beforeMs = shards.heardMs();
                invalidator.reach(position);
                if (!missing.needLog()) {
                    reading.stored(position);
                }
                if (shards.heardMs() > beforeMs) {
                    risen(shards.heardMs());
                }
            }
        }
    }

    /** Brings each shard to the reading's beginning, and invalidates the tables whose changes it will not get. */
    private void bridgeGaps(ChangeSource.Reading reading, Shards shards, CacheInvalidator invalidator)
            throws IOException {
        Marks lowest = shards.lowest();
        List<Shard> farBehind = shards.farBehind();
        if (!farBehind.isEmpty()) {
            LOG.warn("{} cannot catch up with {}. All tables are invalidated there", farBehind, status.source());
            status.gaps.incrementAndGet();
            invalidator.tables(rules, farBehind);
        }
        boolean allJump = reading.hasGap() || !reading.log().text().equals(lowest.log());
        if (allJump) {
            invalidator.tables(outdated(reading, lowest), shards.all());
        }
        Marks beginning = reading.position();
        shards.each(shard -> {
            if (allJump || farBehind.contains(shard)) {
                shard.jump(beginning);
            }
        });
    }

    private void risen(long heardMs) {
        pauseMs.reset();
        if (missing.isEmpty()) {
            missing.noneIsBehind();
            status.heard(heardMs);
        } else {
            status.stoppedBy(missing.problem());
        }
    }

    /** Invalidates rows until a position is worth storing. Whole tables wait for that, since each costs a walk. */
    private Marks applyRows(ChangeSource.Reading reading, ChangeBatch batch, CacheInvalidator invalidator)
            throws IOException {
        long beginNs = System.nanoTime();
        long heardMs = reading.position().heardMs();
        while (true) {
            reading.read(batch);
            invalidator.rows(batch);
            batch.clearRows();
            Marks position = reading.position();
            if (position.heardMs() > heardMs || System.nanoTime() - beginNs >= STORE_NS || isClosing()) {
                return position;
            }
        }
    }

    /** Returns the tables of which the log cannot tell what has changed since some marks, and says why. */
    private List<Rule> outdated(ChangeSource.Reading reading, Marks heard) {
        if (heard.equals(Marks.NONE)) {
            LOG.info(
                    "The cache has no source offsets for {} yet. All its tables are invalidated once", status.source());
            return rules;
        }
        if (reading.hasGap()) {
            LOG.warn("The log of {} lacks changes that the cache needs. All tables are invalidated", status.source());
            status.gaps.incrementAndGet();
            return rules;
        }
        LogName known = lastLog != null && lastLog.text().equals(heard.log()) ? lastLog : null;
        List<Rule> changed = rules.stream()
                .filter(rule -> known == null
                        ? !reading.log().agreesOn(rule, heard.log())
                        : !reading.log().agreesOn(rule, known))
                .toList();
        LOG.info(
                "A rule or a table has changed. These tables are invalidated: {}",
                changed.stream().map(Rule::table).toList());
        return changed;
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    /** Stops following. It waits only some seconds for a server that does not answer, since nothing can be lost. */
    @Override
    public void close() {
        closing.countDown();
        try {
            if (!thread.join(Duration.ofSeconds(2))) {
                thread.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
