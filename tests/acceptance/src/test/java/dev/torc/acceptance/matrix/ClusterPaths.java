package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.matrix.DataPath.Arrival;
import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.coordination.Managers;
import dev.torc.manager.ManagerProcess;
import dev.torc.manager.ManagerSettings;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespReply;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** Paths of clusters, whose managers keep users and functions. */
final class ClusterPaths {
    /** A busy machine must not cause a failover. */
    private static final long NODE_TIMEOUT_MS = 10_000;

    /** The slots of two moves. */
    private static final int MOVED_SLOTS = 512;

    /** A cluster that begins with one shard. */
    private record Cluster(Play play, String managers) {
        static Cluster start(Play play, int replicas) throws IOException {
            int port = FreePort.find();
            play.keep(ManagerProcess.start(new ManagerSettings(
                    1,
                    Managers.parse(Server.HOST + ":" + port + ":" + FreePort.find() + ":" + FreePort.find()),
                    play.folder("manager-" + port),
                    null,
                    "torc",
                    null,
                    null,
                    null,
                    new Plan(1, replicas, Plan.NobodyLeft.REVIEW, true),
                    Timing.of(NODE_TIMEOUT_MS))));
            return new Cluster(play, Server.HOST + ":" + port);
        }

        Server node() throws IOException {
            return play.server("cluster-managers " + managers);
        }

        Tool torc(String line) throws ReflectiveOperationException {
            return play.keep(new Tool("cluster " + line + " --managers " + managers));
        }

        /** Waits until a node has a state of {@code torc cluster nodes --json}. */
        void awaitNode(String state) {
            Awaitility.await("a node is " + state)
                    .atMost(Duration.ofMinutes(2))
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .ignoreException(IllegalStateException.class) // the cluster is not formed yet
                    .until(() -> torc("nodes --json").finish().contains('"' + state + '"'));
        }
    }

    private ClusterPaths() {}

    /** Waits until a cluster's only primary takes writes. */
    private static Server whenServing(Server node) {
        SsdValues.await(
                "a cluster",
                () -> !node.call(Step.of("DEL x").commands()).getFirst().isError());
        return node;
    }

    /**
     * All keys belong to the first slots that a new shard gets. The other slots stay, because each move takes its time.
     */
    static Arrival slotMove(Play play) throws Exception {
        Cluster cluster = Cluster.start(play, 0);
        Server source = whenServing(cluster.node());
        Server target = cluster.node();
        cluster.awaitNode("SPARE");
        Set<Integer> slots =
                firstSlots(cluster.torc("add-shard --dry-run --json").finish());
        Iterator<String> tags = tagsOf(slots);
        assertThat(slots).contains(WholeDatabases.homeOf(Attribute.WHOLE_DATABASE));
        // The group keeps the home slot that its first name has given it.
        String first = tags.next();
        source.expect("TORC PLACEMENT ADD 0 KEY " + first);
        source.expect("TORC PLACEMENT ADD 0 KEY " + first + " PREFIX " + Attribute.RULED);
        play.story.rows.stream()
                .filter(row -> !row.attribute.prefix.equals(Attribute.RULED))
                .filter(row -> row.attribute.database != Attribute.WHOLE_DATABASE)
                .forEach(row -> play.client.rename(row, row.key().replace("{", "{" + tags.next() + "}")));
        List<List<String>> lastSlot = List.of(
                List.of("EXISTS", "{" + tagsOf(Set.of(Collections.max(slots))).next() + "}"));
        play.fill(source);
        cluster.torc("add-shard --yes --no-wait").finish();
        SsdValues.await("the move", () -> {
            play.write(source, Double.parseDouble(target.info("memory", "used_memory")) / play.story.bytes);
            return !target.call(lastSlot).getFirst().isError();
        });
        play.write(source, 1);
        cluster.torc("rebalance --stop").finish();
        return Arrival.at(target);
    }

    /** Returns ever new hash tags in these slots. */
    private static Iterator<String> tagsOf(Set<Integer> slots) {
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(Integer::toString)
                .filter(tag -> slots.contains(Slots.of(RespReply.bytes(tag))))
                .iterator();
    }

    private static Set<Integer> firstSlots(String movesAsJson) {
        return Pattern.compile("\\[\\s*(\\d+),\\s*(\\d+)\\s*]")
                .matcher(movesAsJson)
                .results()
                .flatMapToInt(range ->
                        IntStream.rangeClosed(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2))))
                .limit(MOVED_SLOTS)
                .boxed()
                .collect(Collectors.toSet());
    }

    /** A replica takes its primary's place, as an operator has planned it. */
    static Arrival failover(Play play) throws Exception {
        Cluster cluster = Cluster.start(play, 1);
        Server first = cluster.node();
        Server second = cluster.node();
        cluster.awaitNode("REPLICA");
        boolean isFirst = first.info("replication", "role").equals("master");
        Server primary = play.fill(whenServing(isFirst ? first : second));
        Server replica = isFirst ? second : first;
        play.write(primary, 0.4);
        play.client.expectFailoverTo(replica);
        Tool failover = cluster.torc("failover shard-1");
        play.write(primary, 0.7);
        failover.finish();
        play.write(replica, 1);
        return Arrival.at(replica);
    }

    /** Clients read at a replica right after their writes. */
    static Arrival localReads(Play play) throws Exception {
        Cluster cluster = Cluster.start(play, 1);
        Server first = cluster.node();
        Server second = cluster.node();
        cluster.awaitNode("REPLICA");
        boolean isFirst = first.info("replication", "role").equals("master");
        Server primary = play.fill(whenServing(isFirst ? first : second));
        Server replica = isFirst ? second : first;
        primary.expect("TORC CONFIG SET local-reads yes");
        replica.expect("READONLY");
        replica.await("replication", "read_lease_held", "1");
        play.write(primary, 1);
        play.keep(() -> {
            if (replica.info("replication", "local_reads_served").equals("0")) {
                throw new IllegalStateException("the replica has redirected every read");
            }
        });
        return new Arrival(primary, replica);
    }

    static Arrival backup(Play play) throws Exception {
        Server source = Cluster.start(play, 0).node();
        Server target = Cluster.start(play, 0).node();
        whenServing(source).expect("TORC PLACEMENT ADD 0 PREFIX " + Attribute.RULED);
        play.fill(source);
        Tool backup =
                play.keep(new Tool("backup --server " + source.address() + " --to '" + play.folder("backups") + "'"));
        play.write(source, 1);
        backup.finish();
        play.torc("restore --from '" + play.folder("backups") + "' --server "
                + whenServing(target).address());
        return Arrival.at(target);
    }
}
