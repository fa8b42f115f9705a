package dev.torc.manager;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.torc.topology.Node;
import dev.torc.topology.Peers;
import dev.torc.topology.Pulse;
import dev.torc.topology.Question;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/** Asks all nodes for their pulses at the same time, and waits only as long as a healthy node needs. */
final class PulsePoll {
    private final Peers peers;
    private volatile long warmUpMs;

    /**
     * @param warmUpMs how long the first poll may wait for any answer before the nodes' time starts. A new JVM on a
     *     busy machine can take over a second for its first TLS handshakes, which must not make every node look dead
     */
    PulsePoll(Peers peers, long warmUpMs) {
        this.peers = peers;
        this.warmUpMs = warmUpMs;
    }

    /** Returns the pulses by node ID. */
    Map<String, Pulse> ask(Collection<Node> nodes, long epoch) throws InterruptedException {
        if (nodes.isEmpty()) {
            return Map.of();
        }
        Map<String, Pulse> pulses = new ConcurrentHashMap<>();
        CountDownLatch any = new CountDownLatch(1);
        CountDownLatch all = new CountDownLatch(nodes.size());
        for (Node node : nodes) {
            peers.ask(node, new Question.Pulse(epoch), new Peers.Answer() {
                @Override
                public void answered(Pulse pulse) {
                    // After a disk is lost, a new node answers at the old node's address.
                    if (Node.idOf(pulse.process()).equals(node.id())) {
                        pulses.put(node.id(), pulse);
                    }
                    any.countDown();
                    all.countDown();
                }

                @Override
                public void gone() {
                    all.countDown();
                }
            });
        }
        any.await(warmUpMs, MILLISECONDS);
        warmUpMs = 0;
        all.await(NodeLink.TIMEOUT_MILLIS, MILLISECONDS);
        return Map.copyOf(pulses);
    }
}
