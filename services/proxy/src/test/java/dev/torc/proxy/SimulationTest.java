package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.peers.Nightly;
import dev.torc.proxy.SimulatedNode.Copy;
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
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * A proxy between random clients and a random cluster. Requests are cut into pieces, clients read slowly, nodes die,
 * replicas fall behind and slots move. {@code -Dtorc.proxy.seeds=N} plays more runs. Each run depends only on its seed.
 */
class SimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.proxy.seeds", 150);

    /** The quick run plays the first seeds. */
    private static final int FIRST_SEEDS = Math.min(SEEDS, 30);

    private static final int NODES = 3;
    private static final int PARTS = 8;
    private static final int CLIENTS = 4;
    private static final int REQUESTS = 120;
    private static final int STEPS_MAX = 400_000;

    private static final PageHeap PAGES = new PageHeap(4L << 30);

    @Test
    void everyReplyBelongsToItsRequestAndNothingRunsTwice() {
        play(0, FIRST_SEEDS);
    }

    @Nightly
    @Test
    void theSameHoldsInMoreLives() {
        play(FIRST_SEEDS, SEEDS - FIRST_SEEDS);
    }

    private static void play(int skipped, int seeds) {
        long first = Long.getLong("torc.seed", 1) + skipped;
        for (long seed = first; seed < first + seeds; seed++) {
            try {
                new Life(seed).play();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("replay with -Dtorc.seed=" + seed, e);
            }
        }
    }

    private static final class Life {
        private final Random random;
        private final List<String> executed = new ArrayList<>();
        private final List<SimulatedNode> nodes = new ArrayList<>();
        private final List<User> users = new ArrayList<>();
        private final NetworkMemory.Budget budget = new NetworkMemory.Budget(256L << 20);
        private final SimulatedLoop loop;
        private final ProxyState state;
        private final ClientLoop proxy;

        /** The owner of each part of the slots, or -1 if it has none. */
        private final int[] owners = new int[PARTS];

        /** Whether the proxy reads at replicas. Each node is the replica of the one before it. */
        private final boolean hasZone;

        private boolean suspected;

        Life(long seed) {
            random = new Random(seed);
            hasZone = seed % 2 == 0;
            for (int i = 0; i < NODES; i++) {
                nodes.add(new SimulatedNode(random, i, slot -> owners[slot * PARTS / 16384], executed));
            }
            for (int i = 0; i < PARTS; i++) {
                owners[i] = random.nextInt(NODES);
            }
            loop = new SimulatedLoop(
                    random,
                    (address, socket) -> nodes.get(address.getPort() - 1).accept(socket));
            ClientSettings settings = new ClientSettings(
                    Tenants.open(), 100, 0, 3_600_000, -1, new LinkSettings(null, null, false, 60_000, 60_000));
            state = new ProxyState(settings, () -> suspected = true);
            state.placement(placement());
            proxy = new ClientLoop(loop, state, new LoopMemory(PAGES, budget));
        }

        private ClusterPlacement placement() {
            return ClusterPlacement.of(IntStream.range(0, PARTS)
                    .filter(part -> owners[part] >= 0)
                    .mapToObj(this::range)
                    .toList());
        }

        private Range range(int part) {
            NodeAddress primary = NodeAddress.of("127.0.0.1", owners[part] + 1);
            NodeAddress replica = NodeAddress.of("127.0.0.1", (owners[part] + 1) % NODES + 1);
            int first = part * 16384 / PARTS;
            return new Range(first, first + 16384 / PARTS - 1, primary, List.of(replica), hasZone ? replica : primary);
        }

        void play() {
            for (int i = 0; i < CLIENTS; i++) {
                users.add(new User(i, random, loop.accept("client " + i, socket -> proxy.open(socket, false))));
            }
            int steps = 0;
            while (users.stream().anyMatch(user -> !user.isDone())) {
                assertThat(steps++).as("steps: %s", loop).isLessThan(STEPS_MAX);
                step(steps < STEPS_MAX / 4);
            }
            users.forEach(user -> user.check(executed));
            users.forEach(user -> user.socket.end());
            nodes.forEach(SimulatedNode::kill);
            for (int i = 0; i < 20_000 && budget.used() > 0; i++) {
                step(false);
            }
            assertThat(budget.used()).as("memory in use after all").isZero();
        }

        private void step(boolean faults) {
            loop.step();
            nodes.get(random.nextInt(NODES)).step();
            users.get(random.nextInt(CLIENTS)).step();
            int fate = random.nextInt(3_000);
            if (faults && fate < 3) {
                nodes.get(fate).kill();
            } else if (faults && fate < 6) {
                owners[random.nextInt(PARTS)] = random.nextInt(NODES + 1) - 1;
            } else if (faults && fate < 9) {
                nodes.get(fate - 6).copy(random.nextBoolean() ? Copy.REDIRECTS : Copy.REFUSES);
            } else if (fate < 30) {
                nodes.forEach(SimulatedNode::start);
                for (int i = 0; i < PARTS; i++) {
                    owners[i] = Math.max(0, owners[i]);
                }
            } else if (suspected && fate < 300) {
                suspected = false;
                ClusterPlacement now = placement();
                if (!now.equals(state.placement())) {
                    state.placement(now);
                    proxy.moveTo(now);
                }
            }
        }
    }

    /** A client that knows the correct reply to each of its requests. */
    private static final class User {
        private final int number;
        private final Random random;
        private final SimulatedLoop.Socket socket;
        private final List<String> expected = new ArrayList<>();
        private final List<String> writes = new ArrayList<>();
        private final List<String> outcomes = new ArrayList<>();
        private String input = "";
        private int answered;

        User(int number, Random random, SimulatedLoop.Socket socket) {
            this.number = number;
            this.random = random;
            this.socket = socket;
        }

        boolean isDone() {
            return answered == REQUESTS;
        }

        void step() {
            if (expected.size() < REQUESTS && random.nextInt(4) == 0) {
                for (int n = Math.min(1 + random.nextInt(20), REQUESTS - expected.size()); n > 0; n--) {
                    ask();
                }
            }
            if (random.nextInt(5) == 0) {
                input += new String(socket.take(), StandardCharsets.ISO_8859_1);
                read();
            }
        }

        private void ask() {
            int id = expected.size();
            String key = "key" + random.nextInt(6);
            String[] words;
            if (random.nextInt(3) == 0) {
                String[] keys = {key, "other" + id, key + "x", "last"};
                words = new String[] {"MGET", keys[0], keys[1], keys[2], keys[3]};
                expected.add("*4\r\n"
                        + List.of(keys).stream().map(k -> bulk("of " + k)).collect(Collectors.joining()));
            } else if (random.nextBoolean()) {
                words = new String[] {"GET", key + "-" + id};
                expected.add(bulk("of " + key + "-" + id));
            } else {
                String value = number + ":" + key + ":" + id;
                words = new String[] {"SET", key, value + ":" + "x".repeat(random.nextInt(10) == 0 ? 70_000 : 1)};
                writes.add(words[2]);
                expected.add(bulk("done " + words[2]));
            }
            socket.send(TestClient.encoded(words));
        }

        private static String bulk(String value) {
            return "$" + value.length() + "\r\n" + value + "\r\n";
        }

        private void read() {
            while (!input.isEmpty()) {
                String wanted = expected.get(answered);
                int length = input.startsWith("-") ? input.indexOf('\n') + 1 : wanted.length();
                if (length == 0 || input.length() < length) {
                    return;
                }
                String reply = input.substring(0, length);
                input = input.substring(length);
                boolean isWrite = wanted.contains("\r\ndone ");
                if (reply.startsWith("-")) {
                    assertThat(isWrite).as(reply).isTrue();
                    assertThat(reply).matches("-(UNCERTAIN|ERR not executed|CLUSTERDOWN|MOVED).*\r\n");
                } else {
                    assertThat(reply).isEqualTo(wanted);
                }
                if (isWrite) {
                    outcomes.add(reply.substring(0, Math.min(4, reply.length())));
                }
                answered++;
            }
        }

        void check(List<String> executed) {
            assertThat(socket.isClosed()).isFalse();
            for (int i = 0; i < writes.size(); i++) {
                String write = writes.get(i);
                long times = executed.stream().filter(write::equals).count();
                String outcome = outcomes.get(i);
                if (outcome.startsWith("$")) {
                    assertThat(times).as("executions of an acknowledged write").isEqualTo(1);
                } else if (outcome.equals("-UNC")) {
                    assertThat(times).as("executions of an uncertain write").isLessThan(2);
                } else {
                    assertThat(times).as("executions of a refused write").isZero();
                }
            }
            for (int key = 0; key < 6; key++) {
                String prefix = number + ":key" + key + ":";
                List<String> inOrder = executed.stream()
                        .filter(write -> write.startsWith(prefix))
                        .toList();
                assertThat(inOrder)
                        .as("writes to one key, in the order of their requests")
                        .isEqualTo(writes.stream().filter(inOrder::contains).toList());
            }
        }
    }
}
