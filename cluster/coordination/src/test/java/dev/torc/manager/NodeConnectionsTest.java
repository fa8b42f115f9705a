package dev.torc.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Health;
import dev.torc.topology.Node;
import dev.torc.topology.Peers;
import dev.torc.topology.Pulse;
import dev.torc.topology.Question;
import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.transport.peer.PeerTls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Large
class NodeConnectionsTest {
    private static final NodeAccess NO_PASSWORDS = new NodeAccess(null, null, PeerTls.NONE, () -> null);

    private static final Question QUESTION = new Question.HandOver(3, "b.7");
    private static final Pulse PULSE =
            new Pulse("a.1", 3, 2, 1_000, true, Upstream.SILENT, "shard-1", Progress.NONE, Health.GOOD);

    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final Peers.Answer answer = new Peers.Answer() {
        @Override
        public void answered(Pulse pulse) {
            heard.add(pulse.toString());
        }

        @Override
        public void gone() {
            heard.add("gone");
        }
    };

    @Test
    void asksANodeAndNoticesItsEnd() throws IOException {
        try (NodeConnections nodes = new NodeConnections(
                        new NodeAccess("secret", null, PeerTls.NONE, () -> "known"), Runnable::run);
                FakeNode fake = new FakeNode(NodeConnectionsTest::reply)) {
            Node node = node(1, fake.port());
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString());

            fake.end();
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString(), "gone");
        }
    }

    @Test
    void aNodeOlderThan120IsAskedNothingElse() throws IOException {
        List<String> asked = new CopyOnWriteArrayList<>();
        try (NodeConnections nodes = new NodeConnections(NO_PASSWORDS, Runnable::run);
                FakeNode fake = new FakeNode(words -> {
                    asked.add(words.getLast());
                    return words.contains("formats") ? "+5\r\n" : reply(words);
                })) {
            nodes.ask(node(1, fake.port()), QUESTION, answer);
            nodes.ask(node(1, fake.port()), QUESTION, answer);
            Awaitility.await().until(() -> asked.size() == 2);

            assertThat(asked).containsOnly("formats");
            assertThat(heard).isEmpty();
        }
    }

    @Test
    @Timeout(60)
    void onlyTheFirstPollWaitsForASlowStart() throws Exception {
        Executor slow = CompletableFuture.delayedExecutor(2 * NodeLink.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        String pulse = new String(PULSE.encode(), StandardCharsets.US_ASCII);
        try (NodeConnections nodes = new NodeConnections(NO_PASSWORDS, slow);
                FakeNode fake = new FakeNode(_ -> "$" + pulse.length() + "\r\n" + pulse + "\r\n")) {
            PulsePoll poll = new PulsePoll(nodes, Long.MAX_VALUE);

            assertThat(poll.ask(List.of(), 3)).isEmpty();
            assertThat(poll.ask(List.of(node(1, fake.port())), 3)).containsValue(PULSE);
            assertThat(poll.ask(List.of(node(1, FreePort.find())), 3)).isEmpty();
        }
    }

    /** Somebody may have changed the password with CONFIG SET. The node must not look dead then. */
    @Test
    void aNodeWithAnotherPasswordStillAnswers() throws IOException {
        try (NodeConnections nodes =
                        new NodeConnections(new NodeAccess("old", null, PeerTls.NONE, () -> null), Runnable::run);
                FakeNode fake = new FakeNode(NodeConnectionsTest::reply)) {
            nodes.ask(node(1, fake.port()), QUESTION, answer);
            awaitHeard(PULSE.toString());
        }
    }

    @Test
    void aRefusedConnectionAloneDoesNotProveAnEndedProcess() throws IOException {
        try (NodeConnections nodes = new NodeConnections(NO_PASSWORDS, Runnable::run);
                FakeNode fake = new FakeNode(NodeConnectionsTest::reply)) {
            nodes.ask(node(1, FreePort.find()), QUESTION, answer);
            nodes.ask(node(1, fake.port()), QUESTION, answer);
            awaitHeard(PULSE.toString());

            fake.end();
            nodes.ask(
                    node(2, fake.port()),
                    QUESTION,
                    answer); // this is the node's next process, which has never answered at this port
            nodes.ask(node(1, fake.port()), QUESTION, answer);
            awaitHeard(PULSE.toString(), "gone");
        }
    }

    @Test
    void theEndOfASilentNodeIsNoticed() throws IOException {
        AtomicBoolean silent = new AtomicBoolean();
        try (NodeConnections nodes = new NodeConnections(NO_PASSWORDS, Runnable::run);
                FakeNode fake = new FakeNode(words -> silent.get() ? null : reply(words))) {
            Node node = node(1, fake.port());
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString());
            silent.set(true);
            nodes.ask(node, QUESTION, answer);
            nodes.ask(node, QUESTION, answer);
            fake.end();
            Awaitility.await().until(() -> {
                nodes.ask(node, QUESTION, answer); // managers ask twice a second
                return heard.contains("gone");
            });
        }
    }

    @Test
    void aDeadConnectionIsReplaced() throws IOException {
        AtomicInteger connections = new AtomicInteger();
        ThreadLocal<Integer> own = ThreadLocal.withInitial(connections::incrementAndGet);
        AtomicBoolean lost = new AtomicBoolean();
        try (NodeConnections nodes = new NodeConnections(NO_PASSWORDS, Runnable::run);
                FakeNode fake = new FakeNode(words -> own.get() == 1 && lost.get() ? null : reply(words))) {
            Node node = node(1, fake.port());
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString());
            lost.set(true);
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString(), PULSE.toString());
            nodes.ask(node, QUESTION, answer);
            awaitHeard(PULSE.toString(), PULSE.toString(), PULSE.toString());
            assertThat(connections).hasValue(2);
        }
    }

    @Test
    void aNodeThatDoesNotKnowItsUsersIsToldFromOneWithAnotherPassword() throws IOException {
        String loading = "-LOADING this node does not know the users of its cluster yet\r\n";
        String noAuth = "-NOAUTH Authentication required.\r\n";
        try (NodeConnections open = new NodeConnections(NO_PASSWORDS, Runnable::run);
                NodeConnections guarded =
                        new NodeConnections(new NodeAccess("secret", null, PeerTls.NONE, () -> null), Runnable::run);
                FakeNode spare = new FakeNode(words -> loading);
                FakeNode guardedSpare = new FakeNode(words -> words.contains("AUTH") ? loading : noAuth);
                FakeNode other = new FakeNode(words -> words.contains("AUTH") ? "-WRONGPASS\r\n" : noAuth)) {
            assertThatThrownBy(() -> open.shutDown(node(1, spare.port()))).isInstanceOf(UsersUnknownException.class);
            assertThatThrownBy(() -> guarded.shutDown(node(1, guardedSpare.port())))
                    .isInstanceOf(UsersUnknownException.class);
            assertThatThrownBy(() -> guarded.shutDown(node(1, other.port())))
                    .isExactlyInstanceOf(IOException.class)
                    .hasMessageContaining("NOAUTH");
        }
    }

    private void awaitHeard(String... expected) {
        Awaitility.await().untilAsserted(() -> assertThat(heard).containsExactly(expected));
    }

    private static Node node(long start, int port) {
        return new Node("a", start, "127.0.0.1", port, 0, "", "");
    }

    private static String reply(List<String> words) {
        if (words.getFirst().equals("AUTH")) {
            return words.equals(List.of("AUTH", "secret")) ? "+OK\r\n" : "-WRONGPASS\r\n";
        }
        assertThat(words).startsWith("TORC", "ASK").hasSize(3);
        if (words.getLast().equals("formats")) {
            return "+6\r\n";
        }
        assertThat(Question.decode(words.get(2).getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(QUESTION);
        String pulse = new String(PULSE.encode(), StandardCharsets.US_ASCII);
        return "$" + pulse.length() + "\r\n" + pulse + "\r\n";
    }
}
