package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client that caches keys uses CLIENT POSITION and CLIENT MISSED after a broken link. */
@Timeout(120)
@Large
class MissedChangesTest {
    private static final String UNKNOWN = "unknown";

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

    /** Returns the names of the changed keys in order, or {@link #UNKNOWN}. */
    private static String missed(Node node, String position) throws IOException {
        try (TestClient client = node.connect()) {
            assertThat(client.ask("client missed " + position)).isEqualTo("*2");
            assertThat(client.reply()).matches("\\d+-\\d+-[0-9a-f]+");
            int count = Integer.parseInt(client.reply().substring(1));
            SortedSet<String> names = new TreeSet<>();
            for (int i = 0; i < count; i++) {
                assertThat(names.add(client.reply())).as("named once").isTrue();
            }
            return count < 0 ? UNKNOWN : String.join(" ", names);
        }
    }

    private static String position(Node node) throws IOException {
        return node.ask("client position");
    }

    @Test
    void eachChangedKeyIsNamedOnce() throws IOException {
        Node node = node();
        node.ask("set before 1");
        String start = position(node);
        assertThat(missed(node, start)).isEmpty();

        node.ask("set a 1");
        node.ask("set a 2");
        String middle = position(node);
        node.ask("rpush list 1 2 3");
        node.ask("mset a 3 b 1");
        node.ask("del before");
        node.ask("set large " + "x".repeat(60_000));
        node.ask("get c");

        assertThat(missed(node, start)).isEqualTo("a b before large list");
        assertThat(missed(node, middle)).isEqualTo("a b before large list");
        node.ask("set d 1");
        assertThat(missed(node, position(node))).isEmpty();
    }

    @Test
    void expiryAndEvictionAreChanges() throws IOException {
        Node node = node("maxmemory-policy allkeys-lru");
        node.ask("debug populate 20000 key 100");
        node.ask("debug set-active-expire 0");
        node.ask("set short 1 px 100");
        String start = position(node);
        node.ask("debug set-active-expire 1");
        awaitTrue(() -> missed(node, start).equals("short"));

        String full = position(node);
        node.ask("config set maxmemory 1mb");
        awaitTrue(() -> missed(node, full).contains("key:"));
    }

    @Test
    void changesOfAllKeysAreUnknown() throws IOException {
        Node node = node();
        for (String command : List.of("flushall", "flushdb", "swapdb 0 1", "invalidate tag x")) {
            node.ask("set a 1 tags 1 x");
            String start = position(node);
            assertThat(node.ask(command)).isEqualTo("+OK");
            node.ask("del a"); // otherwise the server frees an invalidated key later, which is a change
            String behind = position(node);
            node.ask("set b 1");
            assertThat(missed(node, start)).as(command).isEqualTo(UNKNOWN);
            assertThat(missed(node, behind)).as("behind " + command).isEqualTo("b");
        }
    }

    @Test
    void aTagThatNoKeyHasIsNoChange() throws IOException {
        Node node = node();
        String start = position(node);
        node.ask("invalidate tag x");
        node.ask("set b 1");
        assertThat(missed(node, start)).isEqualTo("b");
    }

    @Test
    void changesAreStillNamedAfterAnInvalidatedTag() throws IOException {
        Node node = node();
        node.ask("set tagged 1 tags 1 x");
        String start = position(node);
        node.ask("set a 1");
        node.ask("invalidate tag x");
        for (String mode : List.of("on", "on bcast")) {
            try (TestClient client = node.connect()) {
                client.send(
                        "hello 3\r\nclient tracking " + mode + "\r\nexists tagged\r\nclient missed " + start + "\r\n");
                while (!client.reply().matches("\\d+-\\d+-[0-9a-f]+")) {}
                // The server may already have freed the key with the tag, which is a second change.
                assertThat(client.reply()).as(mode).matches(mode.equals("on") ? "\\*[12]" : "_");
            }
        }
    }

    @Test
    void theKeysOfAPatternAreUnknownUntilItsWalkHasEnded() throws IOException {
        Node node = node();
        node.ask("set page:1 v");
        String start = position(node);
        Keyspace keyspace = node.server().state().keyspace();
        keyspace.hold(Keyspace.Hold.HANDOVER, true); // the walk waits
        node.ask("invalidate match page:*");
        assertThat(missed(node, start)).isEqualTo(UNKNOWN);

        keyspace.hold(Keyspace.Hold.HANDOVER, false);

        awaitTrue(() -> missed(node, start).equals("page:1"));
    }

    @Test
    void tooManyChangesAreUnknown() throws IOException {
        Node node = node();
        String start = position(node);
        node.ask("debug populate 100001 key 1");
        String behind = position(node);
        node.ask("set a 1");
        assertThat(missed(node, start)).isEqualTo(UNKNOWN);
        assertThat(missed(node, behind)).isEqualTo("a");
    }

    @Test
    void anInvalidPositionIsAnError() throws IOException {
        Node node = node();
        for (String wrong : List.of("1", "1-2", "1-2-x", "1-2-3-4", "a-b-c", "1-99999999999999999999-1")) {
            assertThat(node.ask("client missed " + wrong)).as(wrong).startsWith("-ERR no position");
        }
        position(node);
        node.ask("set a 1");
        String other = position(node).replaceAll("-\\d+-", "-4-"); // this position is in the middle of a frame
        for (String unknown : List.of("1-0-1", "0-0-0", "1-18446744073709551615-1", other)) {
            assertThat(missed(node, unknown)).as(unknown).isEqualTo(UNKNOWN);
        }
    }

    @Test
    void aNewPrimaryKnowsTheChangesOfTheOldOne() throws IOException {
        Node old = node();
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);
        old.ask("set before 1");
        String start = position(old);
        old.ask("set a 1");
        String shared = position(old);
        awaitTrue(() -> next.ask("get a").equals("1"));
        assertThat(next.ask("client position")).startsWith("-ERR this server does not act as primary");
        assertThat(next.ask("client missed " + start)).startsWith("-ERR this server does not act as primary");

        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
        old.ask("set lost 1"); // only the old primary gets this write
        String lost = position(old);
        next.ask("set b 1");

        assertThat(missed(next, start)).isEqualTo("a b");
        assertThat(missed(next, shared)).isEqualTo("b");
        assertThat(missed(next, lost)).isEqualTo(UNKNOWN);
    }

    @Test
    void aNewReplicaKeepsInvalidatingThePatternsOfItsPrimary() throws IOException {
        Node old = node();
        old.ask("set page:1 1");
        try (TestClient client = old.connect()) {
            client.send("multi\r\ninvalidate match page:*\r\nclient pause 600000 write\r\nexec\r\n");
            while (!client.reply().equals("*2")) {}
            assertThat(client.reply()).isEqualTo("+OK");
        }
        Node next = node();
        next.follow(old);
        awaitTrue(next::isLinked);
        awaitTrue(() -> next.ask("dbsize").equals(":1"));
        assertThat(next.ask("exists page:1")).isEqualTo(":0");
        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
        awaitTrue(() -> next.ask("dbsize").endsWith("0"));
    }

    @Test
    void positionsSurviveARestartOnlyWithAJournal() throws IOException {
        Node kept = node("appendonly yes");
        Node gone = node();
        for (Node node : nodes) {
            node.ask("debug set-active-expire 0"); // the restart turns it on again
            node.ask("set soon 1 px 200");
            String start = position(node);
            node.ask("set a 1");
            node.stop();
            node.start();
            node.ask("set b 1");
            position(node);
            awaitTrue(() -> missed(node, start).equals(node == kept ? "a b soon" : UNKNOWN));
        }
        assertThat(position(gone)).startsWith("1-");
    }

    @Test
    void allEarlierInvalidationsComeBeforeThePosition() throws Exception {
        Node node = node();
        try (TestClient reader = node.connect();
                TestClient writer = node.connect();
                TestClient other = node.connect()) { // one of the clients is on another event loop
            reader.send("hello 3\r\nclient tracking on\r\nclient position\r\n");
            while (!reader.reply().matches("\\d+-\\d+-[0-9a-f]+")) {}
            for (int i = 0; i < 500; i++) {
                reader.ask("get key" + i);
                (i % 2 == 0 ? writer : other).ask("set key" + i + " 1");
                assertThat(reader.ask("client position")).isEqualTo(">2");
                assertThat(reader.reply()).isEqualTo("invalidate");
                assertThat(reader.reply()).isEqualTo("*1");
                assertThat(reader.reply()).isEqualTo("key" + i);
                assertThat(reader.reply()).matches("\\d+-\\d+-[0-9a-f]+");
            }
        }
    }
}
