package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.feed.Bookmark;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.SparedNotes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** TORC CHANGES tells a relay the changes of a shard. */
@Large
@Timeout(120)
class OwnChangesTest {
    private static final int MANY = 10_000;

    private record Own(
            String position,
            long asOfMs,
            List<String> keys,
            int tags,
            boolean emptied,
            List<String> patterns,
            List<String> keepers) {}

    @TempDir
    Path directory;

    private final List<Node> nodes = new ArrayList<>();

    @AfterEach
    void stop() throws IOException {
        for (Node node : nodes) {
            node.close();
        }
    }

    private Node node(String... lines) throws IOException {
        Node node = new Node(directory, "node" + nodes.size(), lines);
        nodes.add(node);
        return node;
    }

    private static Own since(Node node, String position, int count) throws IOException {
        try (TestClient client = node.connect()) {
            assertThat(client.ask("torc changes " + position + " " + count)).isEqualTo("*10");
            assertThat(client.reply()).isEqualTo("server");
            String end = client.reply();
            long asOfMs = number(client.reply());
            int keys = (int) number(client.reply());
            List<String> names = new ArrayList<>();
            for (int i = 0; i < keys; i++) {
                names.add(client.reply());
            }
            int tags = (int) number(client.reply());
            for (int i = 0; i < tags; i++) {
                number(client.reply());
            }
            boolean emptied = number(client.reply()) == 1;
            List<String> patterns = new ArrayList<>();
            for (long left = number(client.reply()); left > 0; left--) {
                assertThat(client.reply()).isEqualTo("*2");
                patterns.add(client.reply());
                assertThat(number(client.reply())).isPositive();
            }
            client.reply(); // the topology's number
            lines(client); // the tags again
            return new Own(end, asOfMs, keys < 0 ? List.of("unknown") : names, tags, emptied, patterns, lines(client));
        }
    }

    /** Reads an array of single replies. */
    private static List<String> lines(TestClient client) throws IOException {
        List<String> lines = new ArrayList<>();
        for (long left = number(client.reply()); left > 0; left--) {
            lines.add(client.reply());
        }
        return lines;
    }

    /** Returns the number after a reply's first character. */
    private static long number(String line) {
        return Long.parseLong(line.substring(1));
    }

    @Test
    void eachAnswerContinuesTheLastOne() throws IOException {
        Node node = node();
        String start = node.ask("client position");
        for (String key : List.of("a", "b", "a", "c", "d")) {
            node.ask("set " + key + " 1");
        }

        Own first = since(node, start, 3);
        Own rest = since(node, first.position, 3);

        assertThat(first.keys).containsExactly("a", "b", "c");
        assertThat(first.asOfMs).as("there is more").isZero();
        assertThat(rest.keys).containsExactly("d");
        assertThat(rest.asOfMs).isPositive();
        assertThat(since(node, rest.position, 3).keys).isEmpty();
    }

    @Test
    void expiryAndEvictionAreNotReported() throws IOException {
        Node node = node();
        node.ask("set gone 1 px 30");
        String start = node.ask("client position");
        awaitTrue(() -> node.ask("dbsize").equals(":0"));
        node.ask("set a 1");

        assertThat(since(node, start, MANY).keys).containsExactly("a");
    }

    @Test
    void tagsAndEmptiedDatabasesAreReported() throws IOException {
        Node node = node();
        String start = node.ask("client position");
        node.ask("invalidate tag one two");
        Own tags = since(node, start, MANY);
        node.ask("flushall");

        assertThat(tags.tags).isEqualTo(2);
        assertThat(tags.emptied).isFalse();
        assertThat(since(node, tags.position, MANY).emptied).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "5, flushdb, false, ''",
        "5, swapdb 5 6, false, ''",
        "0, swapdb 0 0, false, ''",
        "0, flushdb, true, ''",
        "5, flushall, true, ''",
        "5, invalidate all, true, ''",
        "5, swapdb 5 0, true, ''",
        "5, swapdb 0 6, true, ''",
        "5, rename five other, false, ''",
        "5, copy five other db 6, false, ''",
        "5, invalidate match *, false, ''",
        "5, move five 0, false, five",
        "5, copy five other db 0, false, other",
        "0, copy zero other db 5, false, ''",
        "0, move zero 5, false, zero",
        "0, rename zero other, false, zero other"
    })
    void onlyDatabaseZeroCounts(int db, String command, boolean emptied, String keys) throws IOException {
        Node node = node("regions eu=1 us=2", "region eu");
        for (String each : List.of("set zero 1", "select 5", "set five 1", "select " + db)) {
            node.ask(each);
        }
        String start = node.ask("client position");

        assertThat(node.ask(command)).doesNotStartWith("-");

        Own own = since(node, start, MANY);
        assertThat(own.emptied).isEqualTo(emptied);
        assertThat(own.keys).containsExactlyInAnyOrder(keys.isEmpty() ? new String[0] : keys.split(" "));
        assertThat(own.patterns).isEmpty();
    }

    @Test
    void aPatternIsReportedAtOnceAndHoldsUpTheTimeUntilItsWalkEnds() throws IOException {
        Node node = node();
        node.ask("set page:1 v");
        String start = node.ask("client position");
        Keyspace keyspace = node.server().state().keyspace();
        keyspace.hold(Keyspace.Hold.HANDOVER, true); // the walk waits
        node.ask("invalidate match page:*");
        long acknowledgedMs = System.currentTimeMillis();
        awaitTrue(() -> System.currentTimeMillis() > acknowledgedMs + 1);

        Own waiting = since(node, start, MANY);
        keyspace.hold(Keyspace.Hold.HANDOVER, false);

        assertThat(waiting.patterns).containsExactly("page:*");
        assertThat(waiting.asOfMs).isBetween(1L, acknowledgedMs);
        awaitTrue(() -> since(node, waiting.position, MANY).asOfMs > acknowledgedMs);
        assertThat(since(node, waiting.position, MANY).keys).containsExactly("page:1");
    }

    @Test
    void aPatternThatComesWithSlotsIsNotReportedAgain() throws IOException {
        Node node = node();
        String start = node.ask("client position");
        ServerState server = node.server().state();
        SparedNotes source = new SparedNotes();
        source.follow(0, "match page:*", System.currentTimeMillis());
        server.keyspace().hold(Keyspace.Hold.HANDOVER, true); // the walk waits

        server.keyspace().lockAll();
        source.byPattern()
                .forEach((note, spared) -> PatternInvalidations.of(server).takeOver(note, spared, SlotSet.ALL, 0));
        server.keyspace().unlockAll();
        node.ask("invalidate match own:*");

        assertThat(server.keyspace().notes().of("match ")).hasSize(2);
        assertThat(since(node, start, MANY).patterns).containsExactly("own:*");
    }

    @Test
    void aDeclaredChangeOutlivesARestartAndAFailover() throws IOException {
        Node old = node("regions eu=1 us=2", "region eu", "appendonly yes");
        Node next = node(); // in no region: it needs to know nothing of them
        old.ask("sadd there a");
        next.follow(old);
        awaitTrue(next::isLinked);
        String start = old.ask("client position");
        old.ask("del missing");
        old.ask("srem there b");
        assertThat(old.ask("wait 1 60000")).isEqualTo(":1");

        old.stop();
        next.ask("replicaof no one");
        awaitTrue(() -> next.ask("del other").equals(":0"));
        assertThat(since(next, start, MANY).keys).containsExactly("missing", "there");
        assertThat(next.ask("scard there")).isEqualTo(":1");

        next.stop();
        old.start();
        awaitTrue(() -> old.ask("scard there").equals(":1"));
        assertThat(since(old, start, MANY).keys).containsExactly("missing", "there");
    }

    @Test
    void aNewPrimaryContinuesTheChanges() throws IOException {
        Node old = node();
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);
        String start = old.ask("client position");
        old.ask("set a 1");
        awaitTrue(() -> next.ask("get a").equals("1"));
        old.stop();
        next.ask("replicaof no one");
        awaitTrue(() -> next.ask("set b 1").equals("+OK"));

        assertThat(since(next, start, MANY).keys).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"'region-replicate r:*', us ap", "'', ''"})
    void aServerThatLacksToldChangesNamesTheRegionsThatMayHaveThem(String setting, String regions) throws IOException {
        Node node = node("regions eu=1 us=2 ap=3", "region eu", setting);
        String start = node.ask("client position");
        node.ask("set r:a 1");
        Bookmark end = Bookmark.parse(since(node, start, MANY).position);
        Bookmark beyond = new Bookmark(end.epoch(), end.position() + 1_000);

        assertThat(since(node, start, MANY).keepers).isEmpty();
        assertThat(since(node, "0-0-0", MANY).keepers).isEmpty();
        assertThat(String.join(" ", since(node, beyond.toString(), MANY).keepers))
                .isEqualTo(regions);
        assertThat(String.join(" ", since(node, "1-64-abc", MANY).keepers)).isEqualTo(regions);
    }

    @Test
    void aPositionThatTheJournalDoesNotHaveIsUnknown() throws IOException {
        Node node = node();
        node.ask("set a 1");

        Own own = since(node, "1-64-abc", MANY);

        assertThat(own.keys).containsExactly("unknown");
        assertThat(since(node, own.position, MANY).keys).isEmpty();
        assertThat(node.ask("torc changes 1 2")).startsWith("-ERR");
        assertThat(node.ask("torc changes 0-0-0 0")).startsWith("-ERR count '0'");
    }
}
