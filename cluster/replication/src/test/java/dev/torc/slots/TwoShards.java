package dev.torc.slots;

import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.commands.call.environment.CurrentView;
import dev.torc.commands.call.environment.SlotLinks;
import dev.torc.links.SocketConnector;
import dev.torc.replication.ClusterRole;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerCluster;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.slots.LeavingSlots.Stage;
import dev.torc.slots.MovingSlots.Fetch;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Two shards with one server each, and a test that decides about their slots. At first, the first shard has all slots.
 */
final class TwoShards implements AutoCloseable {
    private final List<Member> members = new ArrayList<>();
    private final List<TorcServer> servers = new ArrayList<>();
    private static final long EPOCH = 5;

    private SlotSet second;
    private long epoch;
    private int moves;

    TwoShards(Path directory, String... lines) throws IOException {
        this(directory, SlotSet.NONE, lines);
    }

    /** @param second the slots that the second shard has at first */
    TwoShards(Path directory, SlotSet second, String... lines) throws IOException {
        this.second = second;
        for (int i = 0; i < 2; i++) {
            Member member = new Member();
            Path home = Files.createDirectories(directory.resolve("shard" + i));
            TorcServer server = RunningServer.create(home, new InCluster(member), lines);
            members.add(member);
            servers.add(server);
            server.start();
            ClusterRole role = role(i);
            role.lead(EPOCH + i, false);
            long epochOfIts = EPOCH + i;
            awaitTrue(() -> role.leads(epochOfIts));
            role.acknowledgeUntil(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
            role.readUntil(Long.MAX_VALUE / 2, Long.MAX_VALUE / 2);
        }
        announce(0, List.of());
        announce(1, List.of());
    }

    static void awaitTrue(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(2))
                .until(condition);
    }

    int port(int shard) {
        return servers.get(shard).port();
    }

    TorcServer server(int shard) {
        return servers.get(shard);
    }

    ClusterRole role(int shard) {
        return Objects.requireNonNull(members.get(shard).role);
    }

    MovingSlots slots(int shard) {
        return Objects.requireNonNull(members.get(shard).moving);
    }

    /** Tells a shard's server whether any slots in the cluster are still to be moved. */
    void slotsMove(int shard, boolean move) {
        members.get(shard).slotsMove = move;
    }

    /** Returns how often a shard has begun to copy slots from the other one. */
    long copiesBegun(int shard) {
        return members.get(shard).steps.stream().filter("target-begun"::equals).count();
    }

    void failOnce(int shard, String step) {
        members.get(shard).failing.add(step);
    }

    TestClient connect(int shard) throws IOException {
        return new TestClient(port(shard));
    }

    SlotSet owned(int shard) {
        return shard == 1 ? second : SlotSet.range(0, Slots.COUNT - 1).without(second);
    }

    /** Tells a shard the current owners of slots. */
    private void announce(int shard, List<Fetch> fetches) {
        short[] owners = new short[Slots.COUNT];
        second.forEachRange((first, last) -> java.util.Arrays.fill(owners, first, last + 1, (short) 1));
        List<ClusterView.Shard> shards = List.of(
                new ClusterView.Shard("first", 1, node(0), List.of(), true),
                new ClusterView.Shard("second", 1, node(1), List.of(), true));
        slots(shard).own(owned(shard), fetches);
        slots(shard).show(new ClusterView(++epoch, node(shard), shards, List.of(), owners));
    }

    private Node node(int i) {
        return new Node(Integer.toString(i + 1).repeat(40), "127.0.0.1", "", port(i), 0, "", false);
    }

    /** Lets a shard fetch slots from the other one. Returns the name of the move. */
    String begin(SlotSet slots, int to) {
        return begin(slots, to, 0);
    }

    /** @param maxRate bytes a second */
    String begin(SlotSet slots, int to, long maxRate) {
        String name = "move-" + ++moves;
        announce(to, List.of(new Fetch(name, slots, "127.0.0.1", port(1 - to), EPOCH + 1 - to, maxRate)));
        return name;
    }

    /** Lets a shard that fetches nothing have the other one's version of the topology. */
    void catchUp(int shard) {
        epoch--;
        announce(shard, List.of());
    }

    Stage stage(String move, int to) {
        return slots(1 - to).leaving().progress(move).stage();
    }

    /** Moves slots with the same steps as a cluster. */
    void move(SlotSet slots, int to) {
        String name = begin(slots, to);
        sealInTheEnd(name, slots, to);
        commit(name, slots, to);
    }

    /** Freezes the slots and waits until the target has all data. Repeats this after broken links. */
    void sealInTheEnd(String name, SlotSet slots, int to) {
        while (!seal(name, slots, to)) {
            slots(1 - to).leaving().release(name);
        }
    }

    /** Freezes the slots and waits until the target has all data. Returns false if the link broke before. */
    private boolean seal(String name, SlotSet slots, int to) {
        awaitTrue(() -> stage(name, to) == Stage.READY);
        slots(1 - to).leaving().hold(name, slots);
        awaitTrue(() -> stage(name, to) == Stage.SEALED || stage(name, to) == Stage.WAITING);
        return stage(name, to) == Stage.SEALED;
    }

    void commit(String name, SlotSet slots, int to) {
        second = to == 1 ? second.with(slots) : second.without(slots);
        announce(1 - to, List.of());
        slots(1 - to).leaving().release(name);
        announce(to, List.of());
    }

    /** Ends a move for the target only. The source is not told. */
    void withdraw(int to) {
        announce(to, List.of());
    }

    @Override
    public void close() {
        servers.forEach(TorcServer::close);
    }

    private static final class InCluster implements TorcServer.Surroundings {
        private final Member member;

        InCluster(Member member) {
            this.member = member;
        }

        @Override
        public ServerReplication replication(TorcServer server) {
            ReplicationNode node = new ReplicationNode(server);
            member.role = node.joinCluster();
            return node;
        }

        @Override
        public ServerCluster cluster(TorcServer server) {
            member.moving = new MovingSlots(
                    server,
                    Objects.requireNonNull(member.role),
                    new SocketConnector(server),
                    member.view,
                    () -> {},
                    member::reach,
                    100);
            return member;
        }
    }

    private static final class Member implements ServerCluster {
        private final CurrentView view =
                new CurrentView(ClusterView.alone(new Node("0".repeat(40), "127.0.0.1", "", 0, 0, "", false)));
        private @Nullable ClusterRole role;
        private @Nullable MovingSlots moving;
        private volatile boolean slotsMove;
        private final Queue<String> steps = new ConcurrentLinkedQueue<>();
        private final Queue<String> failing = new ConcurrentLinkedQueue<>();

        private void reach(String step) {
            steps.add(step);
            if (failing.remove(step)) {
                throw new CancellationException("the test lets " + step + " fail");
            }
        }

        @Override
        public CurrentView current() {
            return view;
        }

        @Override
        public boolean areSlotsMoving() {
            return slotsMove;
        }

        @Override
        public SlotLinks slotLinks() {
            return Objects.requireNonNull(moving).leaving();
        }

        @Override
        public @Nullable String failOver() {
            return "ERR not here";
        }

        @Override
        public String answer(Client client, String question) {
            return "ERR not here";
        }

        @Override
        public void start() {}

        @Override
        public void close() {
            Objects.requireNonNull(moving).close();
        }
    }
}
