package dev.torc.acceptance.partitions;

import static dev.torc.acceptance.partitions.SplitCluster.APPLICATION;
import static dev.torc.acceptance.partitions.SplitCluster.MANAGERS;
import static dev.torc.acceptance.partitions.SplitCluster.NODES;
import static dev.torc.acceptance.partitions.SplitCluster.PROXY;

import dev.torc.acceptance.partitions.Hosts.Cut;
import dev.torc.acceptance.partitions.Hosts.Loss;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** The ways in which a cluster's network fails. A fault returns when it has lasted long enough, and leaves its cuts. */
enum ClusterFault {
    REPLICA_CUT_FROM_PRIMARY(Service.GOES_ON) {
        @Override
        void play(Scene scene) throws Exception {
            scene.cut(List.of(scene.primary()), List.of(scene.replica()));
            scene.last();
        }
    },
    REPLICA_CUT_OFF(Service.GOES_ON) {
        @Override
        void play(Scene scene) throws Exception {
            scene.isolate(List.of(scene.replica()));
            scene.last();
        }
    },
    PRIMARY_CUT_OFF(Service.GOES_ON) {
        @Override
        void play(Scene scene) throws Exception {
            scene.isolate(List.of(scene.primary()));
            scene.last();
        }
    },
    /** The primary is lost while only the active manager does not reach its replicas. */
    BLIND_MANAGER(Service.GOES_ON) {
        @Override
        void play(Scene scene) throws Exception {
            scene.cut(List.of(scene.cluster.activeManager()), scene.replicas());
            Thread.sleep(scene.random.nextLong(4_000));
            scene.isolate(List.of(scene.primary()));
            scene.last();
        }
    },
    /** A replica hears that it is to lead, and is cut off before its first write of the lease, which is long. */
    SUCCESSOR_CUT_OFF(Service.GOES_ON) {
        @Override
        void play(Scene scene) throws Exception {
            scene.drop(List.of(scene.replica()), MANAGERS, Loss.LONG_PACKETS);
            try {
                scene.cluster.requestFailover(scene.shard, scene.replica());
                Time.within(Duration.ofSeconds(3), () -> scene.cluster.thinksItLeads(scene.replica()));
            } catch (IOException e) {
                Time.tell("another fault keeps the request from the managers: " + e.getMessage());
            }
            scene.isolate(List.of(scene.replica()));
            scene.last();
        }
    },
    /**
     * The primary keeps one replica and all clients. The managers reach only the other replica, which is out of sync.
     * They wait half a minute for the others, and must not promote it then either.
     */
    SUCCESSOR_OUT_OF_SYNC(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            String far = scene.replicas().getLast();
            List<String> near = List.of(scene.primary(), scene.replica());
            scene.cut(near, List.of(far));
            Thread.sleep(3_000);
            scene.cut(near, MANAGERS);
            scene.cut(List.of(APPLICATION), List.of(far));
            Thread.sleep(40_000);
        }
    },
    MANAGERS_CUT_OFF(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            scene.isolate(MANAGERS);
            scene.last();
        }
    },
    CLIENTS_CUT_FROM_PRIMARY(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            scene.cut(List.of(APPLICATION, PROXY), List.of(scene.primary()));
            scene.last();
        }
    },
    TWO_SIDES(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            scene.isolate(scene.some(0.5));
            scene.last();
        }
    },
    ONE_WAY(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            List<String> one = List.of(scene.random.nextBoolean() ? scene.primary() : scene.any());
            List<String> many = scene.some(0.7);
            boolean isMute = scene.random.nextBoolean();
            scene.drop(isMute ? one : many, isMute ? many : one, Loss.ALL);
            scene.last();
        }
    },
    /** Each of a few hosts loses its links to a few others. */
    PARTIAL(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            for (String host : List.of(scene.primary(), scene.any(), scene.any())) {
                scene.cut(List.of(host), scene.some(0.3));
            }
            scene.last();
        }
    },
    FLAPPING(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            List<String> host = List.of(scene.random.nextBoolean() ? scene.primary() : scene.any());
            for (int i = 0; i < 4; i++) {
                Cut cut = scene.isolate(host);
                Thread.sleep(scene.random.nextLong(200, 5_000));
                scene.mend(cut);
                Thread.sleep(scene.random.nextLong(100, 1_000));
            }
        }
    },
    LOST_PACKETS(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            Loss loss = scene.random.nextBoolean() ? Loss.A_THIRD : Loss.LONG_PACKETS;
            scene.drop(List.of(scene.primary(), scene.any()), scene.cluster.hosts.names(), loss);
            scene.last();
        }
    },
    /** No host reaches another. It ends just after TCP has sent again, so TCP's next attempt is 24 s away. */
    BLACK_HOLE(Service.MAY_STOP) {
        @Override
        void play(Scene scene) throws Exception {
            scene.drop(scene.cluster.hosts.names(), scene.cluster.hosts.names(), Loss.ALL);
            Thread.sleep(29_000);
        }
    };

    /** What all clients get while the fault lasts. */
    enum Service {
        GOES_ON,
        MAY_STOP
    }

    final Service service;

    ClusterFault(Service service) {
        this.service = service;
    }

    abstract void play(Scene scene) throws Exception;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The shard that a fault hits, with the roles that its nodes had before the round. It tells of each cut. */
    record Scene(SplitCluster cluster, int shard, Random random) {
        String primary() {
            return cluster.members(shard).getFirst();
        }

        List<String> replicas() {
            return cluster.members(shard).stream().skip(1).toList();
        }

        /** Returns the replica at which the proxy reads, if it reads at one. */
        String replica() {
            return replicas().getFirst();
        }

        /** Returns a manager or a node. */
        String any() {
            List<String> servers = new ArrayList<>(MANAGERS);
            servers.addAll(NODES);
            return servers.get(random.nextInt(servers.size()));
        }

        /** Returns about this share of all hosts. */
        List<String> some(double share) {
            return cluster.hosts.names().stream()
                    .filter(_ -> random.nextDouble() < share)
                    .toList();
        }

        /** Waits for longer than a failover and the bound on old values take together. */
        void last() throws InterruptedException {
            Thread.sleep(random.nextLong(8_000, 11_000));
        }

        void cut(List<String> one, List<String> other) throws IOException {
            cluster.hosts.cut(one, other, Loss.ALL);
            Time.tell("cut " + one + " from " + other);
        }

        void drop(List<String> from, List<String> to, Loss loss) throws IOException {
            cluster.hosts.drop(from, to, loss);
            Time.tell("dropped " + loss + " from " + from + " to " + to);
        }

        Cut isolate(List<String> side) throws IOException {
            Cut cut = cluster.hosts.isolate(side);
            Time.tell("cut " + side + " from all others");
            return cut;
        }

        void mend(Cut cut) throws IOException {
            cluster.hosts.mend(cut);
            Time.tell("mended that");
        }
    }
}
