package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.feature.cluster.FixedCluster;
import dev.torc.commands.feature.crossshard.Reservations;
import dev.torc.commands.feature.crossshard.TransactionRecovery;
import dev.torc.journal.Effects;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.ChangeReplay;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A primary with the real commands and store, for one term. Its replica is a prefix of its journal, and a successor
 * starts from that prefix.
 */
final class SimulatedPrimary implements AutoCloseable {
    private final Random random;
    private final CommandFixture commands;
    private final FixedCluster cluster;
    private final TransactionRecovery recovery;
    private final List<Session> sessions = new ArrayList<>();

    /** The effects of each command that has changed something. */
    private final List<List<byte[]>> journal;

    private final List<byte[]> effects = new ArrayList<>();
    private int replicated;
    private long replicaStalledUntilMs;

    /** @param inherited the journal so far */
    SimulatedPrimary(
            Random random,
            long nowMs,
            ClusterView view,
            List<List<byte[]>> inherited,
            TransactionRecovery.Primaries links) {
        this.random = random;
        this.commands = new CommandFixture(CommandFixture.ALL_COMMANDS, random.nextLong());
        commands.advance(nowMs - commands.nowMs());
        this.cluster = new FixedCluster(view);
        commands.server().cluster(cluster);
        this.journal = new ArrayList<>(inherited);
        this.replicated = journal.size();
        journal.stream().flatMap(List::stream).forEach(this::replay);
        commands.keyspace().sink(change -> effects.add(Effects.toArray(change)));
        this.recovery = new TransactionRecovery(commands.server(), links);
    }

    private void replay(byte[] effect) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(effect)) {
            ChangeReplay.apply(
                    commands.keyspace(),
                    new Effects().of(bytes.address(), effect.length).next(),
                    new Key(),
                    commands.nowMs());
        }
    }

    private record Held(int position, String reply) {}

    /** A connection of a proxy, or one question of another primary. */
    private final class Session {
        final Client client = commands.newClient();
        final Queue<List<String>> requests = new ArrayDeque<>();
        final Queue<Held> replies = new ArrayDeque<>();
        final CompletableFuture<String> answer = new CompletableFuture<>();
        SimulatedLoop.@Nullable Socket socket;
        String input = "";
        long stalledUntilMs;
        boolean hasEnded;

        void step() {
            if (commands.nowMs() < stalledUntilMs) {
                return;
            }
            if (socket != null) {
                input += new String(socket.take(), ISO_8859_1);
                for (List<String> words = new ArrayList<>(); ; words = new ArrayList<>()) {
                    int end = SimulatedNode.parse(input, 0, words);
                    if (end < 0) {
                        break;
                    }
                    requests.add(words);
                    input = input.substring(end);
                }
            }
            while (!requests.isEmpty() && (!client.postponed() || connection().takeResumed())) {
                client.resumed();
                execute(requests.element());
            }
            while (!replies.isEmpty() && replies.element().position <= replicated) {
                deliver(replies.remove().reply);
            }
            if (socket != null && socket.isClosed()) {
                end();
            }
        }

        /** A step of the protocol must ask for its confirmation. Other replies always wait, as with guarded reads. */
        private void execute(List<String> words) {
            String reply = run(client, words.toArray(String[]::new));
            boolean waits = commands.endTurn(client) || !words.getFirst().equals("TORC");
            if (!client.postponed()) {
                requests.remove();
                boolean isAlone = words.size() == 5 && words.get(1).equals("DECIDE");
                replies.add(new Held(waits || isAlone ? journal.size() : 0, reply));
            }
        }

        private void deliver(String reply) {
            if (socket != null) {
                socket.send(reply.getBytes(ISO_8859_1));
            } else {
                if (!reply.startsWith("-")) {
                    answer.complete(reply.strip());
                }
                end();
            }
        }

        FakeConnection connection() {
            return (FakeConnection) client.connection();
        }

        void end() {
            if (!hasEnded) {
                hasEnded = true;
                sessions.remove(this);
                commands.disconnect(client);
                answer.completeExceptionally(new IOException("no answer"));
                if (socket != null) {
                    socket.end();
                }
            }
        }
    }

    void accept(SimulatedLoop.Socket socket) {
        Session session = new Session();
        session.socket = socket;
        sessions.add(session);
    }

    CompletableFuture<String> ask(List<String> words) {
        Session session = new Session();
        session.requests.add(words);
        sessions.add(session);
        return session.answer;
    }

    /** Runs a command outside of any connection. */
    String run(String... words) {
        return run(commands.client(), words);
    }

    private String run(Client client, String... words) {
        String reply = commands.run(client, words);
        if (!effects.isEmpty()) {
            journal.add(List.copyOf(effects));
            effects.clear();
        }
        return reply;
    }

    /** Serves some of the connections, and replicates some of the journal. */
    void step(long elapsedMs) {
        commands.advance(elapsedMs);
        if (commands.nowMs() >= replicaStalledUntilMs) {
            replicated += random.nextInt(journal.size() - replicated + 1);
        }
        for (Session session : List.copyOf(sessions)) {
            session.connection().advance(elapsedMs);
            if (!session.hasEnded && random.nextBoolean()) {
                session.step();
            }
        }
        if (random.nextInt(20) == 0) {
            recovery.look();
        }
    }

    void show(ClusterView view) {
        cluster.view(view);
    }

    /** Delays everything on one connection, so that its requests arrive late. */
    void stallConnection(long ms) {
        if (!sessions.isEmpty()) {
            sessions.get(random.nextInt(sessions.size())).stalledUntilMs = commands.nowMs() + ms;
        }
    }

    void breakConnection() {
        if (!sessions.isEmpty()) {
            sessions.get(random.nextInt(sessions.size())).end();
        }
    }

    void stallReplica(long ms) {
        replicaStalledUntilMs = commands.nowMs() + ms;
    }

    void replicateAll() {
        replicated = journal.size();
    }

    /** Returns what a promoted replica has. */
    List<List<byte[]>> replicatedJournal() {
        return List.copyOf(journal.subList(0, replicated));
    }

    Reservations reservations() {
        return Reservations.of(commands.server());
    }

    boolean hasOpenTransactions() {
        return !commands.keyspace().transactions().all().isEmpty();
    }

    @Override
    public void close() {
        List.copyOf(sessions).forEach(Session::end);
        commands.close();
    }
}
