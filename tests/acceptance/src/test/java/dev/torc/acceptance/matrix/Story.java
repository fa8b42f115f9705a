package dev.torc.acceptance.matrix;

import dev.torc.acceptance.matrix.Client.Turn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/** All steps of all rows in the order in which each path gets them, and the replies of a server without any path. */
final class Story {
    private static final Step EXISTS = Step.of("EXISTS $");

    final List<Row> rows;
    final List<Turn> before;
    final List<Turn> meanwhile;
    final List<Turn> after;
    final List<Turn> proofs;

    /** Looks at all rows: on an empty server, and after {@link #after}. */
    final List<Turn> emptyLooks;

    final List<Turn> lastLooks;

    /** Whether the keys exist: after {@link #proofs}, and after the eviction. */
    final List<Turn> provedLooks;

    final List<Turn> evictedLooks;

    /** Size of the data when a path begins. */
    final long bytes;

    private final Map<Turn, Replies> replies = new IdentityHashMap<>();
    private final Map<Row, List<Replies>> states = new HashMap<>();

    Story(long seed) {
        Random random = new Random(seed);
        rows = Row.all(random);
        before = shuffled(row -> row.before, random);
        meanwhile = shuffled(row -> row.meanwhile, random);
        after = shuffled(row -> row.after, random);
        proofs = shuffled(row -> row.proof, random);
        emptyLooks = looks();
        lastLooks = looks();
        provedLooks = shuffled(row -> row.type == null ? List.of() : List.of(EXISTS), random);
        evictedLooks = shuffled(row -> row.type == null ? List.of() : List.of(EXISTS), random);
        bytes = before.stream().mapToLong(turn -> turn.step().bytes()).sum();
    }

    /** Mixes the rows' steps, and keeps the order of each row's own. */
    private List<Turn> shuffled(Function<Row, List<Step>> steps, Random random) {
        List<Row> order = new ArrayList<>();
        rows.forEach(row -> order.addAll(Collections.nCopies(steps.apply(row).size(), row)));
        Collections.shuffle(order, random);
        Map<Row, Integer> taken = new HashMap<>();
        return order.stream()
                .map(row -> new Turn(row, steps.apply(row).get(taken.merge(row, 1, Integer::sum) - 1)))
                .toList();
    }

    List<Turn> looks() {
        return rows.stream().map(row -> new Turn(row, row.look)).toList();
    }

    /** Plays the story on the server that goes through no path, and keeps its replies. */
    void record(Server server, Runnable whenFilled) {
        Client client = new Client(_ -> server);
        record(client, server, emptyLooks);
        record(client, server, before);
        whenFilled.run();
        recordStates(client, server, looks());
        for (int i = 0; ; i++) {
            int round = i;
            Map<Row, Integer> taken = new HashMap<>();
            List<Turn> turns = meanwhile.stream()
                    .filter(turn -> taken.merge(turn.row(), 1, Integer::sum) - 1 == round)
                    .toList();
            if (turns.isEmpty()) {
                break;
            }
            record(client, server, turns);
            recordStates(
                    client,
                    server,
                    turns.stream()
                            .map(turn -> new Turn(turn.row(), turn.row().look))
                            .toList());
        }
        List.of(after, lastLooks, proofs, provedLooks).forEach(turns -> record(client, server, turns));
        server.evict();
        record(client, server, evictedLooks);
    }

    private void record(Client client, Server server, List<Turn> turns) {
        List<Replies> all = client.send(server, turns);
        for (int i = 0; i < turns.size(); i++) {
            replies.put(turns.get(i), all.get(i));
        }
    }

    private void recordStates(Client client, Server server, List<Turn> looks) {
        server.awaitPatterns("");
        awaitShortTimes();
        record(client, server, looks);
        looks.forEach(look ->
                states.computeIfAbsent(look.row(), _ -> new ArrayList<>()).add(replies(look)));
    }

    /** Waits until the times of one millisecond that steps have set are over. */
    static void awaitShortTimes() {
        long nowMs = System.currentTimeMillis();
        while (System.currentTimeMillis() <= nowMs + 1) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    Replies replies(Turn turn) {
        return Objects.requireNonNull(replies.get(turn));
    }

    /** Returns all that the server without a path has shown of a row. */
    List<Replies> looksAt(Row row) {
        List<Replies> all = new ArrayList<>(states(row));
        Stream.of(lastLooks, provedLooks, evictedLooks)
                .flatMap(List::stream)
                .filter(turn -> turn.row().equals(row))
                .forEach(turn -> all.add(replies(turn)));
        return all;
    }

    /** Returns how a row looks when a path begins, and after each of its steps meanwhile. */
    List<Replies> states(Row row) {
        return Objects.requireNonNull(states.get(row));
    }
}
