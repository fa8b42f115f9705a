package dev.torc.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests what the cluster's decisions expect of a {@link Coordination}. Each implementation has a test that extends this
 * class.
 */
public abstract class CoordinationContract {
    /** Returns a new client. All clients of a test use the same service, whose tree is empty at first. */
    protected abstract Coordination connect();

    /** Returns a new client that has to notice {@link #loseMajority}. */
    protected Coordination connectBeforeLoss() {
        return connect();
    }

    /** Lets time pass until the condition holds. Fails if that takes too long. */
    protected abstract void await(String what, BooleanSupplier condition);

    /** Stops so many of the service's servers that no commit is possible. Returns when they have stopped. */
    protected abstract void loseMajority();

    protected abstract void restoreMajority();

    @Test
    void aMissingPathIsNotAnError() {
        Coordination client = connect();
        assertThat(read(client, "/missing")).isNull();
        assertThat(children(client, "/missing")).isEmpty();
    }

    @Test
    void versionsStartAtZeroAndGrowByOne() {
        Coordination client = connect();
        assertThat(commit(client, create("/a", "one"))).isEqualTo(Outcome.DONE);
        assertThat(text(read(client, "/a"))).isEqualTo("0 one");
        assertThat(commit(client, put("/a", "two", 0))).isEqualTo(Outcome.DONE);
        assertThat(text(read(client, "/a"))).isEqualTo("1 two");
        assertThat(commit(client, new Change.Delete("/a", 1), create("/a", "again")))
                .isEqualTo(Outcome.DONE);
        assertThat(text(read(client, "/a"))).isEqualTo("0 again");
    }

    @Test
    void aVersionIsReadWithoutItsValue() {
        Coordination client = connect();
        commit(client, create("/a", "one"), put("/a", "two", 0));
        assertThat(version(client, "/a")).isEqualTo("DONE 1");
        assertThat(version(client, "/missing")).isEqualTo("DONE -1");
    }

    @Test
    void aLargeTopologyArrivesByItsPatches() {
        String large = IntStream.range(0, 2_000).boxed().toList().toString();
        AtomicInteger applied = new AtomicInteger();
        Coordination writer = new PatchingCoordination(connect());
        Coordination reader = new PatchingCoordination(connect(), (before, patch) -> {
            applied.incrementAndGet();
            return Patch.apply(before, patch);
        });
        commit(writer, create(Paths.TOPOLOGY, large));
        await("both have read it", () -> read(writer, Paths.TOPOLOGY) != null && read(reader, Paths.TOPOLOGY) != null);
        commit(writer, put(Paths.TOPOLOGY, large + "a", 0));
        commit(writer, put(Paths.TOPOLOGY, "b" + large, 1));
        await("the newest one", () -> text(read(reader, Paths.TOPOLOGY)).equals("2 b" + large));
        assertThat(applied).hasValue(2);
    }

    @Test
    void changesWithUnmetConditionsConflict() {
        Coordination client = connect();
        commit(client, create("/a", "one"), create("/a/b", "child"));

        assertThat(commit(client, create("/a", "two"))).as("exists").isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, create("/x/y", "two"))).as("no parent").isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, put("/a", "two", 1))).as("other version").isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, put("/x", "two", 0))).as("put, missing").isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, new Change.Delete("/a", 0)))
                .as("has children")
                .isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, new Change.Delete("/a/b", 1)))
                .as("other version")
                .isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, new Change.Delete("/x", 0)))
                .as("delete, missing")
                .isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, new Change.Check("/a", 1))).as("check").isEqualTo(Outcome.CONFLICT);
        assertThat(commit(client, new Change.Check("/x", 0)))
                .as("check, missing")
                .isEqualTo(Outcome.CONFLICT);
        assertThat(text(read(client, "/a"))).isEqualTo("0 one");
    }

    @Test
    void allChangesAreMadeOrNone() {
        Coordination client = connect();
        commit(client, create("/a", "1"), create("/b", "1"), create("/c", "1"));

        assertThat(commit(client, put("/a", "2", 0), new Change.Delete("/b", 0), put("/c", "2", 7)))
                .isEqualTo(Outcome.CONFLICT);
        assertThat(children(client, "/")).contains("a", "b", "c");
        assertThat(text(read(client, "/a"))).isEqualTo("0 1");

        assertThat(commit(client, put("/a", "2", 0), new Change.Delete("/b", 0), new Change.Check("/c", 0)))
                .isEqualTo(Outcome.DONE);
        assertThat(text(read(client, "/a"))).isEqualTo("1 2");
        assertThat(read(client, "/b")).isNull();
        assertThat(text(read(client, "/c"))).as("a check changes nothing").isEqualTo("0 1");
    }

    @Test
    void childrenAreSortedNamesOfOneLevel() {
        Coordination client = connect();
        commit(client, create("/a", ""), create("/a/z", ""), create("/a/b", ""), create("/a/b/deep", ""));
        assertThat(children(client, "/a")).containsExactly("b", "z");
    }

    @Test
    void aLargeValueIsStoredWhole() {
        Coordination client = connect();
        byte[] large = new byte[512 * 1024];
        Arrays.fill(large, (byte) 7);
        assertThat(commit(client, new Change.Create("/large", large))).isEqualTo(Outcome.DONE);
        Versioned found = read(client, "/large");
        assertThat(found).isNotNull();
        assertThat(found.value()).isEqualTo(large);
    }

    @Test
    void ofTwoThatChangeOneVersionOneWins() {
        Coordination first = connect();
        Coordination second = connect();
        commit(first, create("/counter", "0"));
        await("second client sees it", () -> read(second, "/counter") != null);

        for (int version = 0; version < 20; version++) {
            List<Outcome> outcomes = Collections.synchronizedList(new ArrayList<>());
            first.commit(List.of(put("/counter", "first", version)), outcomes::add);
            second.commit(List.of(put("/counter", "second", version)), outcomes::add);
            await("two answers", () -> outcomes.size() == 2);
            assertThat(outcomes).containsExactlyInAnyOrder(Outcome.DONE, Outcome.CONFLICT);
        }
        assertThat(read(first, "/counter")).extracting(Versioned::version).isEqualTo(20);
    }

    @Test
    void requestsOfOneClientAreCarriedOutInOrder() {
        Coordination client = connect();
        List<String> answers = Collections.synchronizedList(new ArrayList<>());
        client.commit(List.of(create("/a", "x")), outcome -> answers.add("create " + outcome));
        for (int version = 0; version < 10; version++) {
            client.commit(List.of(put("/a", "x", version)), outcome -> answers.add("put " + outcome));
        }
        client.read("/a", (outcome, found) -> answers.add("read " + text(found)));
        await("all answers", () -> answers.size() == 12);
        assertThat(answers).startsWith("create DONE").endsWith("read 10 x").doesNotContain("put CONFLICT");
    }

    @Test
    void aWatchTellsOfValueExistenceAndChildren() {
        Coordination writer = connect();
        Coordination watcher = connect();
        AtomicInteger notices = new AtomicInteger();
        watcher.watch("/a", notices::incrementAndGet);
        await("first notice", () -> notices.get() > 0);

        List<Change> changes = List.of(
                create("/a", "1"),
                put("/a", "2", 0),
                create("/a/b", ""),
                new Change.Delete("/a/b", 0),
                new Change.Delete("/a", 1));
        for (Change change : changes) {
            int before = notices.get();
            assertThat(commit(writer, change)).isEqualTo(Outcome.DONE);
            await("notice of " + change, () -> notices.get() > before);
        }
    }

    @Test
    void readingAtEachNoticeFindsTheNewestValue() {
        Coordination writer = connect();
        Coordination watcher = connect();
        AtomicReference<String> seen = new AtomicReference<>("");
        watcher.watch("/a", () -> watcher.read("/a", (outcome, found) -> seen.set(text(found))));

        commit(writer, create("/a", "x"));
        for (int version = 0; version < 50; version++) {
            writer.commit(List.of(put("/a", "x" + version, version)), outcome -> {});
        }
        await("newest value", () -> seen.get().equals("50 x49"));
    }

    @Test
    void aClosedWatchIsSilent() {
        Coordination client = connect();
        AtomicInteger closed = new AtomicInteger();
        AtomicInteger open = new AtomicInteger();
        Coordination.Watch watch = client.watch("/a", closed::incrementAndGet);
        client.watch("/a", open::incrementAndGet);
        await("first notices", () -> closed.get() > 0 && open.get() > 0);

        watch.close();
        int before = closed.get();
        int openBefore = open.get();
        commit(client, create("/a", "1"));
        await("the other's notice", () -> open.get() > openBefore);
        assertThat(closed).hasValue(before);
    }

    @Test
    void withoutAMajorityNothingIsReportedDone() {
        Coordination client = connectBeforeLoss();
        await("a first commit", () -> isCreated(client, "/a"));
        loseMajority();
        Outcome outcome = commit(client, put("/a", "2", 0));
        assertThat(outcome).isIn(Outcome.UNKNOWN, Outcome.UNAVAILABLE);

        AtomicInteger notices = new AtomicInteger();
        client.watch("/a", notices::incrementAndGet);
        restoreMajority();
        await("notice that the connection came back", () -> notices.get() > 0);
        await("commits again", () -> isCreated(client, "/b"));
        await("reads again", () -> read(client, "/b") != null);
        if (outcome == Outcome.UNAVAILABLE) {
            assertThat(text(read(client, "/a"))).isEqualTo("0 1");
        } else {
            assertThat(text(read(client, "/a"))).isIn("0 1", "1 2");
        }
    }

    /** A conflict means that an earlier attempt with an unknown outcome has created the path. */
    private boolean isCreated(Coordination client, String path) {
        Outcome outcome = commit(client, create(path, "1"));
        return outcome == Outcome.DONE || outcome == Outcome.CONFLICT;
    }

    private static Change create(String path, String value) {
        return new Change.Create(path, value.getBytes(StandardCharsets.UTF_8));
    }

    private static Change put(String path, String value, int expectedVersion) {
        return new Change.Put(path, value.getBytes(StandardCharsets.UTF_8), expectedVersion);
    }

    private static String text(@Nullable Versioned found) {
        return found == null ? "none" : found.version() + " " + new String(found.value(), StandardCharsets.UTF_8);
    }

    private Outcome commit(Coordination client, Change... changes) {
        return answer(reply -> client.commit(List.of(changes), reply::set));
    }

    private @Nullable Versioned read(Coordination client, String path) {
        AtomicReference<@Nullable Versioned> value = new AtomicReference<>();
        answer((AtomicReference<@Nullable Outcome> reply) -> client.read(path, (outcome, found) -> {
            value.set(found);
            reply.set(outcome);
        }));
        return value.get();
    }

    private String version(Coordination client, String path) {
        return answer(reply -> client.version(path, (outcome, version) -> reply.set(outcome + " " + version)));
    }

    private List<String> children(Coordination client, String path) {
        return answer(reply -> client.children(path, (outcome, names) -> reply.set(names)));
    }

    private <T> T answer(Consumer<AtomicReference<@Nullable T>> request) {
        AtomicReference<@Nullable T> reply = new AtomicReference<>();
        request.accept(reply);
        await("an answer", () -> reply.get() != null);
        return reply.get();
    }
}
