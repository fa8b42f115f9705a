package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.proxy.client.ClientLoop;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.client.ProxyState;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.server.session.NetworkMemory;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** A proxy without sockets and clock. A test plays its clients and nodes, and lets time pass. */
final class ScriptedCluster {
    static final long PATIENCE_MS = 10_000;

    /** Steps after which the proxy has done all that it can. They take some hundred milliseconds. */
    private static final int STEPS = 600;

    private static final PageHeap PAGES = new PageHeap(1L << 30);

    private final List<Peer> nodes = new ArrayList<>();
    private final SimulatedLoop loop =
            new SimulatedLoop(new Random(1), (address, socket) -> nodes.add(new Peer(socket, address.getPort())));
    private final ClientLoop proxy;

    final NetworkMemory.Budget budget = new NetworkMemory.Budget(64L << 20);

    /** The nodes' reply to PING. */
    String pong = "+PONG\r\n";

    /** Starts with all slots at the node of port 1. */
    ScriptedCluster() {
        this(-1);
    }

    /** @param slowMs time from which a request is kept for SLOWLOG */
    ScriptedCluster(long slowMs) {
        this(slowMs, new LinkSettings(null, null, false, 3_600_000, 3_600_000));
    }

    ScriptedCluster(long slowMs, LinkSettings links) {
        ProxyState state =
                new ProxyState(new ClientSettings(Tenants.open(), 100, 0, PATIENCE_MS, slowMs, links), () -> {});
        proxy = new ClientLoop(loop, state, new LoopMemory(PAGES, budget));
        place(1);
    }

    /** The other end of one of the proxy's connections. */
    final class Peer {
        private final SimulatedLoop.Socket socket;
        private final int port;
        private final List<String> unanswered = new ArrayList<>();
        private String input = "";
        private String capability = "";

        /** Answers to PING that wait for the test's answers to the commands before them. */
        private String owed = "";

        Peer(SimulatedLoop.Socket socket, int port) {
            this.socket = socket;
            this.port = port;
        }

        int port() {
            return port;
        }

        /** Returns what the greeting has told a node by CLIENT CAPA. */
        String capability() {
            return capability;
        }

        void disconnect() {
            socket.end();
        }

        boolean isDisconnected() {
            run();
            return socket.isClosed();
        }

        void say(String command) {
            socket.send(TestClient.encoded(command.split(" ", -1)));
        }

        Peer send(String replies) {
            socket.send((replies + owed).getBytes(ISO_8859_1));
            owed = "";
            return this;
        }

        /** Sends a message, or the confirmation of a subscription if the last word is a digit. */
        Peer push(String... words) {
            String array = new String(TestClient.encoded(words), ISO_8859_1);
            return send(array.replaceFirst("\\$1\r\n(\\d\r\n)\\z", ":$1"));
        }

        /** Returns all that a client gets, with a blank for each line end. */
        String replies() {
            run();
            return new String(socket.take(), ISO_8859_1).replace("\r\n", " ");
        }

        /** Returns the first whole lines that a client gets, as {@link #replies} does, and lets no more time pass. */
        String nextReplies() {
            String got = "";
            for (int i = 0; i < STEPS && !got.endsWith("\r\n"); i++) {
                step();
                got += new String(socket.take(), ISO_8859_1);
            }
            return got.replace("\r\n", " ");
        }

        /** Reads a node's commands, and answers greetings and PING. */
        private void read() {
            input += new String(socket.take(), ISO_8859_1);
            List<String> words = new ArrayList<>();
            for (int end; (end = SimulatedNode.parse(input, 0, words)) >= 0; words.clear()) {
                input = input.substring(end);
                switch (words.getFirst()) {
                    case "PING" -> owed += words.size() == 1 ? pong : "$13\r\n" + words.get(1) + "\r\n";
                    case "CLIENT" -> {
                        owed += ":1\r\n";
                        capability = words.get(1).equals("CAPA") ? words.getLast() : capability;
                    }
                    case "READONLY", "HELLO" -> owed += "+OK\r\n";
                    default -> unanswered.add(String.join(" ", words));
                }
                if (unanswered.isEmpty()) {
                    send("");
                }
            }
        }
    }

    Peer client() {
        return new Peer(loop.accept("client", socket -> proxy.open(socket, false)), 0);
    }

    Peer memcachedClient() {
        return new Peer(loop.accept("client", socket -> proxy.open(socket, true)), 0);
    }

    /** Tells the proxy that the nodes of these ports share the slots. */
    void place(int... ports) {
        int each = Slots.COUNT / ports.length;
        place(ClusterPlacement.of(IntStream.range(0, ports.length)
                .mapToObj(
                        i -> new Range(i * each, (i + 1) * each - 1, NodeAddress.of("127.0.0.1", ports[i]), List.of()))
                .toList()));
    }

    void place(Placement placement) {
        proxy.moveTo(placement);
    }

    /** Returns the connection on which a node has got commands that match a pattern. Commas separate them. */
    Peer asked(String pattern) {
        List<Peer> asked = allAsked(pattern);
        assertThat(asked).as("connections that wait for %s", pattern).hasSize(1);
        return asked.getFirst();
    }

    /** Returns all connections with unanswered commands. Those of each must match a pattern. */
    List<Peer> allAsked(String pattern) {
        run();
        List<Peer> asked =
                nodes.stream().filter(node -> !node.unanswered.isEmpty()).toList();
        for (Peer node : asked) {
            assertThat(String.join(", ", node.unanswered)).matches(pattern);
            node.unanswered.clear();
        }
        return asked;
    }

    /** Answers every command at once with an error, for some time. */
    void refuseAll(String error, long ms) {
        for (long endNs = loop.turnStartNs() + ms * 1_000_000; loop.turnStartNs() < endNs; step()) {
            for (Peer node : nodes) {
                node.unanswered.forEach(_ -> node.send(error));
                node.unanswered.clear();
            }
        }
    }

    void pass(long ms) {
        loop.pass(ms * 1_000_000);
    }

    /** Lets time pass, and has the proxy do its housekeeping. */
    void tickAfter(long ms) {
        run();
        pass(ms);
        proxy.tick(loop.turnStartNs());
    }

    /** Lets time pass, with housekeeping as often as in a real loop. */
    void tickFor(long ms) {
        for (long endNs = loop.turnStartNs() + ms * 1_000_000; loop.turnStartNs() < endNs; ) {
            long nextNs = loop.turnStartNs() + proxy.tick(loop.turnStartNs());
            while (loop.turnStartNs() < nextNs) {
                step();
            }
        }
    }

    private void run() {
        for (int i = 0; i < STEPS; i++) {
            step();
        }
    }

    private void step() {
        loop.step();
        nodes.removeIf(node -> node.socket.isClosed());
        nodes.forEach(Peer::read);
    }
}
