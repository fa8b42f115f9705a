package dev.torc.follow.mysql;

import static java.util.stream.Collectors.joining;
import static org.awaitility.Awaitility.await;

import dev.torc.follow.TestCache;
import dev.torc.follow.apply.DatabaseFollower;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.RulesFile;
import dev.torc.peers.MysqlServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A new database, and a cache that follows it as a user with the fewest rights. */
final class Following implements AutoCloseable {
    private static final AtomicInteger COUNT = new AtomicInteger();

    final TestCache cache = new TestCache();
    final String name = "shop" + COUNT.incrementAndGet();
    final String source = "database:" + name;
    final List<MysqlDatabase> replicas = new ArrayList<>();
    FollowStatus status = new FollowStatus(name);
    MysqlServer server;
    MysqlDatabase database;

    private final String rules;
    private @Nullable DatabaseFollower follower;

    Following(MysqlServer server, String rules, String... tables) throws IOException {
        this.server = server;
        this.rules = rules;
        this.database = MysqlDatabase.at(url(server), "pass'wörd");
        server.sql(
                "CREATE DATABASE " + name,
                "CREATE USER " + name + "@'127.0.0.1' IDENTIFIED BY 'pass''wörd'",
                "GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO " + name + "@'127.0.0.1'",
                "GRANT REFERENCES ON " + name + ".* TO " + name + "@'127.0.0.1'");
        run(tables);
    }

    String url(MysqlServer... hosts) {
        return Stream.of(hosts)
                .map(host -> "127.0.0.1:" + host.port())
                .collect(joining(",", "mysql://" + name + "@", "/" + name));
    }

    /** Starts a follower, and waits until it has caught up. */
    Following start() throws IOException {
        begin();
        catchUp();
        return this;
    }

    void begin() throws IOException {
        status = new FollowStatus(name);
        follower = another(status);
    }

    DatabaseFollower another(FollowStatus itsStatus) throws IOException {
        List<Rule> parsed = RulesFile.parse("rules.yml", rules);
        MysqlSource log = new MysqlSource(new MysqlSource.Options(database, replicas, name), parsed, itsStatus);
        return DatabaseFollower.start(log, parsed, cache.cluster(), itsStatus);
    }

    void catchUp() {
        cache.awaitWatermark(source);
    }

    String run(String... statements) {
        return server.sql(
                Stream.concat(Stream.of("USE " + name), Stream.of(statements)).toArray(String[]::new));
    }

    /** Sets keys, runs statements, and returns the keys that are gone when the watermark has passed them. */
    List<String> gone(String keys, String... statements) {
        return gone(List.of(keys.split(" ")), () -> run(statements));
    }

    /** The same for anything that happens. */
    List<String> gone(List<String> keys, Runnable change) {
        cache.set(keys.toArray(String[]::new));
        change.run();
        catchUp();
        return keys.stream().filter(key -> cache.existing(key).isEmpty()).toList();
    }

    long heardMs() {
        return cache.marks(source).heardMs();
    }

    void awaitProblem(String words) {
        await().until(status::problem, problem -> problem != null && problem.contains(words));
    }

    void awaitGone(String key) {
        await().pollInSameThread().until(() -> cache.existing(key).isEmpty());
    }

    void stop() {
        DatabaseFollower stopped = follower;
        if (stopped != null) {
            stopped.close();
            follower = null;
            await().until(() -> !stopped.isAlive());
        }
    }

    @Override
    public void close() {
        stop();
        cache.close();
    }
}
