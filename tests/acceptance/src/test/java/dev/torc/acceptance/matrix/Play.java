package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.matrix.Client.Turn;
import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.acceptance.matrix.Exemption.Outcome;
import dev.torc.peers.Forwarder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opentest4j.TestAbortedException;

/**
 * All rows on one path, with or without an SSD. The path starts servers here, and says when clients write. Then
 * {@link #run} compares what has arrived, edits it, invalidates its tags and evicts it.
 */
final class Play {
    /** Clients' writes during a path come in so many bursts at most. */
    private static final int BURSTS = 40;

    final Story story;
    final Client client = new Client(port -> Objects.requireNonNull(this.servers.get(port)));

    private final DataPath path;
    private final Form form;
    private final Path home;
    private final Map<Integer, Server> servers = new ConcurrentHashMap<>();
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<String> failures = new ArrayList<>();

    /** Rows that have failed, that have rightly not arrived, or whose later life is uncertain. */
    private final Set<Row> done = new HashSet<>();

    private final Map<Row, Outcome> outcomes = new ConcurrentHashMap<>();
    private final Set<Server> sources = ConcurrentHashMap.newKeySet();
    private int written;

    Play(Story story, DataPath path, Form form, Path home) {
        this.story = story;
        this.path = path;
        this.form = form;
        this.home = home;
    }

    // ---- for paths

    Path folder(String name) {
        return home.resolve(name);
    }

    /** Closes something when the play ends. */
    <T extends AutoCloseable> T keep(T closeable) {
        started.push(closeable);
        return closeable;
    }

    /** Starts an empty server with these lines of redis.conf. */
    Server server(String... lines) throws IOException {
        Server server = keep(new Server(folder("server-" + servers.size()), form, lines));
        servers.put(server.port, server);
        return server;
    }

    /**
     * Starts an empty server that has invalidated the rows' tags in its past. These invalidations must not reach keys
     * that it gets later.
     */
    Server usedServer(String... lines) throws IOException {
        Server server = server(lines);
        client.send(server, story.proofs);
        return server;
    }

    /** Writes what is there before the path begins. */
    Server fill(Server source) {
        return fill(source, _ -> true);
    }

    Server fill(Server source, Predicate<Row> rows) {
        sources.add(source);
        Searches.createIndexes(source);
        check(
                "before the path",
                source,
                story.before.stream().filter(turn -> rows.test(turn.row())).toList());
        useSsd(source);
        return source;
    }

    void useSsd(Server server) {
        if (form == Form.ON_SSD) {
            server.moveStringsToSsd();
        } else if (form == Form.COMPRESSED) {
            assertThat(Long.parseLong(server.info("compression", "compressed_keys")))
                    .isPositive();
        }
    }

    /** Lets clients write until this share of their writes during the path is done. Any thread may call this. */
    synchronized void write(Server to, double share) {
        int until = story.meanwhile.size() * (int) (Math.min(1, share) * BURSTS) / BURSTS;
        if (until > written) {
            // A row that is left behind gets no writes at the target, since they could create it there.
            check(
                    "during the path",
                    to,
                    story.meanwhile.subList(written, until).stream()
                            .filter(turn ->
                                    sources.contains(to) || outcome(turn.row()).mayArrive())
                            .toList());
            written = until;
            Story.awaitShortTimes(); // a key that expired between two commands of a path would get errors there
        }
    }

    /** Returns a port for copies from a source. Clients do this share of their writes while the first half passes. */
    Forwarder gate(Server source, double share) throws IOException {
        return keep(new Forwarder(source.port)
                .countReplies(bytes -> write(source, share * Math.min(1, 2.0 * bytes / story.bytes))));
    }

    /** Runs a {@code torc} command to its end. */
    void torc(String line) throws ReflectiveOperationException {
        keep(new Tool(line)).finish();
    }

    synchronized void fail(Row row, String what) {
        if (done.add(row)) {
            failures.add(row + " | " + this + " | " + what);
        }
    }

    // ---- the comparison

    /**
     * Returns a line for each row that fails.
     *
     * @throws TestAbortedException if the path needs a program that is missing
     */
    List<String> run() {
        try {
            Arrival arrival = path.steps().play(this);
            compare(arrival);
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (Exception | AssertionError e) {
            failures.addFirst("all rows | " + this + " | " + e + " at " + List.of(e.getStackTrace()));
        } finally {
            closeAll();
        }
        return failures;
    }

    private void closeAll() {
        while (!started.isEmpty()) {
            try {
                started.pop().close();
            } catch (Exception e) {
                failures.add("all rows | " + this + " | at the end: " + e);
            }
        }
    }

    private void compare(Arrival at) {
        synchronized (this) {
            if (written < story.meanwhile.size()) {
                throw new IllegalStateException("the path has ended before clients had written everything");
            }
        }
        at.writer().awaitPatterns("");
        at.awaitReader();
        useSsd(at.reader());
        checkSearches("after the path", at.searcher());
        check("when the missed writes are repeated", at.writer(), compareArrived(at.reader()));
        at.writer().awaitPatterns("");
        Story.awaitShortTimes();
        useSsd(at.reader());
        check("writing after the path", at.writer(), story.after);
        at.awaitReader();
        check("after later writes", at.reader(), story.lastLooks);
        useSsd(at.reader());
        checkSearches("after later writes", at.searcher());
        check("invalidating after the path", at.writer(), story.proofs);
        at.awaitReader();
        check("after its tag was invalidated", at.reader(), story.provedLooks);
        checkSearches("after tags were invalidated", at.searcher());
        at.writer().evict();
        at.awaitReader();
        check("after all that is not spared was evicted", at.reader(), story.evictedLooks);
        checkSearches("after the eviction", at.searcher());
    }

    private void checkSearches(String when, Server server) {
        Searches.differences(server).forEach(what -> failures.add("search | " + this + " | " + when + ": " + what));
    }

    /** Compares what the path has brought. Returns the writes that it has rightly missed. */
    private List<Turn> compareArrived(Server reader) {
        Set<String> strays = new HashSet<>(reader.keys(""));
        List<Replies> all = client.send(reader, story.looks());
        Map<Row, Replies> looks = new LinkedHashMap<>();
        for (int i = 0; i < all.size(); i++) {
            Row row = story.rows.get(i);
            strays.remove(row.attribute.database + " " + client.key(row));
            Replies empty = story.replies(story.emptyLooks.get(i));
            Outcome outcome = outcome(row);
            if (outcome.mayArrive()) {
                looks.put(row, all.get(i));
                continue;
            }
            failIfAny(row, "it must not arrive", all.get(i).differenceFrom(empty));
            done.add(row);
        }
        strays.forEach(key -> failures.add("no row | " + this + " | a key that nobody wrote, in database " + key));
        Map<Row, Integer> writes = path.moment().writesOf(story, looks, this::outcome);
        looks.forEach((row, look) -> failIfAny(
                row,
                "after the path",
                outcome(row).difference(look, story.states(row).get(writes.getOrDefault(row, 0)))));
        return story.meanwhile.stream()
                .filter(turn -> writes.merge(turn.row(), -1, Integer::sum) < 0)
                .toList();
    }

    private Outcome outcome(Row row) {
        return outcomes.computeIfAbsent(row, _ -> Exemption.of(row, path));
    }

    private synchronized void check(String when, Server server, List<Turn> turns) {
        List<Turn> open =
                turns.stream().filter(turn -> !done.contains(turn.row())).toList();
        List<Replies> replies = client.send(server, open);
        for (int i = 0; i < open.size(); i++) {
            Row row = open.get(i).row();
            if (outcome(row).mayArrive()) {
                failIfAny(row, when, outcome(row).difference(replies.get(i), story.replies(open.get(i))));
            }
        }
    }

    private void failIfAny(Row row, String when, @Nullable String difference) {
        if (difference != null) {
            fail(row, when + ": " + difference);
        }
    }

    @Override
    public String toString() {
        return "path: " + path.name() + " | " + form;
    }
}
