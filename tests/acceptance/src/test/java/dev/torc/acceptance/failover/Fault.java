package dev.torc.acceptance.failover;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/** What can happen to a cluster. Each lasts until it is repaired. */
enum Fault {
    PRIMARY_KILLED {
        @Override
        Repair begin(Scene at) {
            return kill(at, List.of(at.primary()));
        }
    },
    REPLICA_KILLED {
        @Override
        Repair begin(Scene at) {
            return kill(at, List.of(at.replica()));
        }
    },
    SHARD_KILLED {
        @Override
        Repair begin(Scene at) {
            return kill(at, at.members);
        }
    },
    MANAGER_KILLED {
        @Override
        Repair begin(Scene at) {
            at.cluster.manager(at.manager).kill();
            return () -> at.cluster.startManager(at.manager);
        }
    },
    ALL_KILLED {
        @Override
        Repair begin(Scene at) {
            int managers = at.cluster.shape().managers();
            for (int i = 0; i < managers; i++) {
                at.cluster.manager(i).kill();
            }
            List<Integer> nodes = new ArrayList<>();
            for (int i = 0; i < at.cluster.shape().nodes(); i++) {
                nodes.add(i);
            }
            Repair nodesStart = kill(at, nodes);
            return () -> {
                for (int i = 0; i < managers; i++) {
                    at.cluster.startManager(i);
                }
                nodesStart.run();
            };
        }
    },
    PRIMARY_STOPPED {
        @Override
        Repair begin(Scene at) throws Exception {
            return stop(at.cluster.node(at.primary()));
        }
    },
    REPLICA_STOPPED {
        @Override
        Repair begin(Scene at) throws Exception {
            return stop(at.cluster.node(at.replica()));
        }
    },
    MANAGER_STOPPED {
        @Override
        Repair begin(Scene at) throws Exception {
            return stop(at.cluster.manager(at.manager));
        }
    },
    PRIMARY_CUT_OFF {
        @Override
        Repair begin(Scene at) {
            at.cluster.cut(at.primary(), true);
            return at.cluster.network()::heal;
        }
    },
    LINK_CUT {
        @Override
        Repair begin(Scene at) {
            at.cluster.network().cut(at.from, at.to);
            at.cluster.network().cut(at.to, at.from);
            return at.cluster.network()::heal;
        }
    },
    LINK_CUT_ONE_WAY {
        @Override
        Repair begin(Scene at) {
            at.cluster.network().cut(at.from, at.to);
            return at.cluster.network()::heal;
        }
    },
    LINK_SLOW {
        @Override
        Repair begin(Scene at) {
            at.cluster.network().delay(at.from, at.to, at.delayMs);
            return at.cluster.network()::heal;
        }
    },
    LINK_HALF_OPEN {
        @Override
        Repair begin(Scene at) throws Exception {
            at.cluster.network().halfClose(at.from, at.to);
            return () -> {};
        }
    },
    DISK_FULL {
        @Override
        Repair begin(Scene at) throws Exception {
            at.cluster.disk(at.primary()).fill(Long.MAX_VALUE);
            return at.cluster.disk(at.primary())::empty;
        }
    },
    SLOTS_MOVE {
        @Override
        Repair begin(Scene at) throws Exception {
            boolean isSame = at.cluster.topology().shards().get(at.shard).weight() == at.weight;
            at.cluster.weigh(at.shard, isSame ? at.weight + 1 : at.weight);
            return () -> {};
        }
    },
    PLANNED_FAILOVER {
        @Override
        Repair begin(Scene at) throws Exception {
            at.cluster.requestFailover(at.shard);
            return () -> {};
        }
    },
    REPLICA_CUT_FROM_PRIMARY {
        @Override
        Repair begin(Scene at) {
            at.cluster.network().cut(TestCluster.nodeName(at.primary()), TestCluster.nodeName(at.replica()));
            return at.cluster.network()::heal;
        }
    },
    LOCAL_READS_TURNED_OFF {
        @Override
        Repair begin(Scene at) {
            at.cluster.configure("local-reads", "no");
            return () -> at.cluster.configure("local-reads", "yes");
        }
    },
    /** The replica's clocks are a minute behind and 10% slow until its next start, and it must time its lease alone. */
    SLOW_REPLICA_CLOCK {
        @Override
        Repair begin(Scene at) throws Exception {
            at.cluster.node(at.replica()).restartWithClock("-60s x0.9");
            TorcProcess.await("a read lease")
                    .until(() -> at.cluster
                            .node(at.replica())
                            .info("read_lease_held")
                            .equals("1"));
            return REPLICA_CUT_FROM_PRIMARY.begin(at);
        }
    },
    /** The replica goes back to the last release, and becomes the primary. */
    OLDER_NODE {
        @Override
        Repair begin(Scene at) throws Exception {
            TorcProcess node = at.cluster.node(at.replica());
            node.kill();
            node.start(Build.SIXTH);
            at.cluster.awaitComplete();
            at.cluster.failOver(at.shard);
            return () -> {
                node.kill(); // a last dump by that release would contradict the journal's marks, which it does not know
                node.launch(Build.TODAY);
            };
        }
    };

    /** The faults that concern any cluster, and that can be combined. The others test local reads. */
    static final List<Fault> GENERAL = List.copyOf(EnumSet.range(PRIMARY_KILLED, PLANNED_FAILOVER));

    /** Whether it loses no write even with asynchronous replication. */
    boolean sparesPrimary() {
        return this == REPLICA_KILLED
                || this == REPLICA_STOPPED
                || this == SLOTS_MOVE
                || EnumSet.range(PLANNED_FAILOVER, SLOW_REPLICA_CLOCK).contains(this);
    }

    interface Repair {
        void run() throws Exception;
    }

    /** Whom it hits, chosen at random while all was well. */
    static final class Scene {
        private final TestCluster cluster;
        private final int shard;
        private final List<Integer> members;
        private final int manager;
        private final String from;
        private final String to;
        private final int delayMs;
        private final int weight;

        Scene(TestCluster cluster, Random random) throws Exception {
            this.cluster = cluster;
            shard = random.nextInt(cluster.shape().shards());
            members = cluster.members(shard);
            manager = random.nextInt(cluster.shape().managers());
            String primary = TestCluster.nodeName(primary());
            List<String> others =
                    List.of(TestCluster.nodeName(replica()), TestCluster.managerName(manager), Network.CLIENTS);
            String other = others.get(random.nextInt(others.size()));
            boolean toPrimary = random.nextBoolean();
            from = toPrimary ? other : primary;
            to = toPrimary ? primary : other;
            delayMs = 20 + random.nextInt(400);
            weight = 1 + random.nextInt(4);
        }

        private int primary() {
            return members.getFirst();
        }

        private int replica() {
            return members.getLast();
        }

        @Override
        public String toString() {
            return "nodes " + members + ", manager " + manager + ", " + from + " to " + to + ", " + delayMs
                    + " ms, weight " + weight;
        }
    }

    /** Returns what ends it. */
    abstract Repair begin(Scene at) throws Exception;

    private static Repair kill(Scene at, List<Integer> nodes) {
        nodes.forEach(node -> at.cluster.node(node).kill());
        return () -> {
            for (int node : nodes) {
                at.cluster.startNode(node);
            }
        };
    }

    private static Repair stop(TorcProcess process) throws Exception {
        if (!process.isRunning()) {
            throw new IllegalArgumentException("the other fault has killed it");
        }
        process.pause();
        return process::resume;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
