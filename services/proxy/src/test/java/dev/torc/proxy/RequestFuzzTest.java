package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import dev.torc.proxy.client.ClientLoop;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.client.ProxyState;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.session.NetworkMemory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Clients may send arbitrary bytes. Nodes still get whole requests, because requests of other clients follow on the
 * same connection.
 */
class RequestFuzzTest {
    private static final PageHeap PAGES = new PageHeap(4L << 30);
    private static final String[] PIECES = {
        "*1\r\n$4\r\nPING\r\n",
        "*2\r\n$3\r\nGET\r\n$1\r\na\r\n",
        "*3\r\n$3\r\nSET\r\n$1\r\na\r\n$9\r\n*1\r\n$4\r\nX\r\n",
        "*3\r\n$4\r\nMGET\r\n$1\r\na\r\n$1\r\nb\r\n",
        "GET a\r\n",
        "  get 'a b' \"*1$4\"\r\n",
        "\r\n",
        "*0\r\n",
        "*-1\r\n",
        "*1\r\n$5\r\nMULTI\r\n",
        "*1\r\n$4\r\nEXEC\r\n",
        "*1\r\n$6\r\nDBSIZE\r\n",
        "*2\r\n$5\r\nWATCH\r\n$1\r\na\r\n",
        "*3\r\n$5\r\nBLPOP\r\n$1\r\nl\r\n$1\r\n0\r\n",
        "*2\r\n$4\r\nSCAN\r\n$1\r\n0\r\n",
        "*2\r\n$4\r\nKEYS\r\n$1\r\n*\r\n",
        "*2\r\n$9\r\nSUBSCRIBE\r\n$1\r\nc\r\n",
        "*1\r\n$11\r\nUNSUBSCRIBE\r\n",
        "*2\r\n$5\r\nHELLO\r\n$1\r\n3\r\n",
        "*3\r\n$4\r\nEVAL\r\n$1\r\nx\r\n$2\r\n99\r\n",
        "*3\r\n$6\r\nSCRIPT\r\n$6\r\nEXISTS\r\n$1\r\nx\r\n",
        "*1\r\n$1\r\n",
        "$",
        "*",
        "\r"
    };

    private static final ProxyState STATE = new ProxyState(
            new ClientSettings(
                    Tenants.open(),
                    1_000_000,
                    0,
                    1_000_000,
                    -1,
                    new LinkSettings(null, null, false, 1_000_000, 1_000_000)),
            () -> {});

    static {
        STATE.placement(ClusterPlacement.of(List.of(
                new Range(0, 8191, NodeAddress.of("127.0.0.1", 1), List.of()),
                new Range(8192, 16383, NodeAddress.of("127.0.0.1", 2), List.of()))));
    }

    @FuzzTest(maxDuration = "2m")
    void nodesGetWholeRequests(byte[] input) {
        play(input, new Random(input.length));
    }

    @Large
    @Test
    void nodesGetWholeRequestsForAnyCombinationOfParts() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        for (int run = 0; run < 1_000; run++) {
            StringBuilder input = new StringBuilder();
            for (int i = random.nextInt(12); i >= 0; i--) {
                input.append(PIECES[random.nextInt(PIECES.length)]);
            }
            try {
                play(input.toString().getBytes(StandardCharsets.ISO_8859_1), random);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + input, e);
            }
        }
    }

    private static void play(byte[] input, Random random) {
        Map<SimulatedLoop.Socket, String> nodes = new HashMap<>();
        SimulatedLoop loop = new SimulatedLoop(random, (_, socket) -> nodes.put(socket, ""));
        NetworkMemory.Budget budget = new NetworkMemory.Budget(64L << 20);
        ClientLoop proxy = new ClientLoop(loop, STATE, new LoopMemory(PAGES, budget));
        SimulatedLoop.Socket client = loop.accept("client", socket -> proxy.open(socket, false));
        client.send(input);
        for (int i = 0; i < 400; i++) {
            loop.step();
            nodes.replaceAll(RequestFuzzTest::answered);
        }
        client.end();
        nodes.keySet().forEach(SimulatedLoop.Socket::end);
        for (int i = 0; i < 2_000 && budget.used() > 0; i++) {
            loop.step();
        }
        assertThat(budget.used()).as("memory in use after all").isZero();
    }

    /** Answers each complete request, and returns the incomplete rest. */
    private static String answered(SimulatedLoop.Socket socket, String before) {
        String rest = before + new String(socket.take(), StandardCharsets.ISO_8859_1);
        while (!rest.isEmpty()) {
            assertThat(rest).startsWith("*");
            int end = SimulatedNode.parse(rest, 0, new ArrayList<>());
            if (end < 0) {
                return rest;
            }
            rest = rest.substring(end);
            socket.send("+OK\r\n".getBytes(StandardCharsets.US_ASCII));
        }
        return rest;
    }
}
