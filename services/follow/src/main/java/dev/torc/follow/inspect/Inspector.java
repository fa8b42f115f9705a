package dev.torc.follow.inspect;

import dev.torc.follow.apply.Digest;
import dev.torc.follow.mysql.Session;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.Template;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.RateLimit;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares samples of the cache with the database.
 *
 * <p>It reads a value first, and then its row. A difference is only a suspect, since the invalidation may be on its
 * way. So it waits until the watermark has passed the read of the row, and reads both again. The value is too old if
 * nobody has written it meanwhile and the row is still the same.
 */
public final class Inspector implements AutoCloseable {
    /**
     * @param samples keys of each rule
     * @param queriesASecond 0 for no limit
     * @param source the name of the watermark, if there can be one
     * @param grace how long an invalidation may take if no watermark tells it
     */
    public record Options(
            int samples, double queriesASecond, @Nullable String source, Duration grace) {}

    /** The steps of an inspection. */
    public enum Step {
        SCANNING,
        COMPARING,
        WAITING,
        CONFIRMING
    }

    /** @param keys how many the step has handled, or waits for */
    public record Progress(String table, Step step, long keys) {}

    private record Suspect(
            byte[] key, Map<String, String> columns, long gaps, Digest value, Digest row, Verdict difference) {}

    private final Query.Factory queries;
    private final CacheReader cache;
    private final List<Rule> rules;
    private final Options options;
    private final RateLimit rate;
    private final Consumer<Progress> progress;

    /**
     * @param database becomes read-only, and stays open after {@link #close}
     * @param rules all of the file, so that no rule takes the keys of another
     */
    public Inspector(
            Connection database,
            boolean isPostgres,
            Cluster cluster,
            List<Rule> rules,
            Options options,
            Consumer<Progress> progress)
            throws SQLException {
        this(readOnly(database, isPostgres), cluster, rules, options, progress);
    }

    /** The same for MySQL or MariaDB. */
    public Inspector(
            Session database, Cluster cluster, List<Rule> rules, Options options, Consumer<Progress> progress) {
        this(text -> new MysqlQuery(database, text), cluster, rules, options, progress);
    }

    private static Query.Factory readOnly(Connection database, boolean isPostgres) throws SQLException {
        if (isPostgres) {
            try (Statement statement = database.createStatement()) {
                // The address may make the driver ignore setReadOnly. A policy that hides rows makes a query fail.
                statement.execute("SET default_transaction_read_only = on; SET row_security = off");
            }
        }
        database.setReadOnly(true);
        database.setAutoCommit(false);
        return text -> new RowQuery(database, isPostgres, text);
    }

    private Inspector(
            Query.Factory queries, Cluster cluster, List<Rule> rules, Options options, Consumer<Progress> progress) {
        this.queries = queries;
        this.cache = new CacheReader(cluster);
        this.rules = rules;
        this.options = options;
        this.rate = new RateLimit(options.queriesASecond);
        this.progress = progress;
    }

    /** Inspects a rule that has a query. */
    public Findings inspect(Rule rule) throws IOException {
        Template text = Objects.requireNonNull(rule.query());
        cache.client().select(databaseOf(rule));
        List<Rule> neighbours = rules.stream()
                .filter(other -> databaseOf(other) == databaseOf(rule))
                .toList();
        try (Query query = queries.prepare(text)) {
            query.check();
            KeySample sample = KeySample.take(
                    cache.client(),
                    rule.keys(),
                    options.samples,
                    key -> !(KeyColumns.of(key, rule, neighbours) instanceof KeyColumns.Foreign),
                    found -> tell(rule, Step.SCANNING, found));
            Findings findings = new Findings(rule.table(), sample.isOfAll(), options);
            cache.forgetWrites();
            List<Suspect> suspects = new ArrayList<>();
            for (byte[] key : sample.keys()) {
                tell(rule, Step.COMPARING, (long) findings.sampled() + suspects.size());
                KeyColumns columns = KeyColumns.of(key, rule, neighbours);
                if (columns instanceof KeyColumns.Known known) {
                    compare(key, known.readings(), query, findings, suspects);
                } else if (columns instanceof KeyColumns.Unknown unknown) {
                    findings.add(key, new Verdict.NotComparable(unknown.reason()));
                }
            }
            if (!suspects.isEmpty()) {
                confirm(rule, suspects, query, findings);
            }
            return findings;
        } catch (SQLException e) {
            throw new IOException("the query of " + rule.table() + ": " + e.getMessage(), e);
        }
    }

    private int databaseOf(Rule rule) {
        return rule.database() == Rule.DEFAULT_DATABASE
                ? Objects.requireNonNullElse(cache.client().cluster().database(), 0)
                : rule.database();
    }

    private void compare(
            byte[] key, List<Map<String, String>> readings, Query query, Findings findings, List<Suspect> suspects)
            throws IOException, SQLException {
        rate.take(readings.size());
        long gaps = cache.gaps();
        CachedValue value = cache.read(key);
        List<Reading> answered = new ArrayList<>();
        for (Map<String, String> columns : readings) {
            answered.add(new Reading(columns, query.run(columns)));
        }
        Reading reading = Reading.choose(answered);
        RowQuery.Answer row = reading.answer();
        Verdict verdict = Comparison.of(value, row);
        if (verdict instanceof Verdict.Different) {
            suspects.add(new Suspect(key, reading.columns(), gaps, value.digest(), row.digest(), verdict));
        } else {
            findings.add(key, verdict);
        }
    }

    private void confirm(Rule rule, List<Suspect> suspects, Query query, Findings findings)
            throws IOException, SQLException {
        InvalidationWait invalidations = new InvalidationWait(cache.client(), options.source, options.grace);
        findings.waited(invalidations.await(() -> tell(rule, Step.WAITING, suspects.size())), cache.seesWrites());
        long done = 0;
        for (Suspect suspect : suspects) {
            tell(rule, Step.CONFIRMING, done++);
            rate.take(1);
            boolean isOld = cache.read(suspect.key).digest().equals(suspect.value)
                    && query.run(suspect.columns).digest().equals(suspect.row)
                    && !cache.wasWritten(suspect.key, suspect.gaps);
            findings.add(suspect.key, isOld ? suspect.difference : Verdict.CHANGED);
        }
    }

    private void tell(Rule rule, Step step, long keys) {
        progress.accept(new Progress(rule.table(), step, keys));
    }

    @Override
    public void close() {
        cache.close();
    }
}
