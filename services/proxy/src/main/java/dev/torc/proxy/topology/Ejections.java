package dev.torc.proxy.topology;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which servers are ejected from their pools, like twemproxy's {@code auto_eject_hosts}. A failed request makes
 * it probe the servers. An ejected server returns if it answers a probe after the retry timeout.
 */
public final class Ejections implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ejections.class);
    private static final long PAUSE_MS = 100;
    private static final int PROBES_AT_ONCE = 64;

    /**
     * @param failures how many probes in a row must fail
     * @param forMs the time until an ejected server is probed again
     * @param probe whether a server answers. It may block
     */
    public record Rule(int failures, long forMs, Predicate<NodeAddress> probe) {}

    private final List<NodeAddress> servers;
    private final Rule rule;
    private final Consumer<Set<NodeAddress>> listener;
    private final BlockingQueue<Boolean> suspicions = new ArrayBlockingQueue<>(1);
    private final Map<NodeAddress, Long> retriesNs = new HashMap<>();
    private final Thread thread = Thread.ofVirtual().name("ejections").unstarted(this::run);

    /** @param listener gets all ejected servers after each change */
    Ejections(List<NodeAddress> servers, Rule rule, Consumer<Set<NodeAddress>> listener) {
        this.servers = servers;
        this.rule = rule;
        this.listener = listener;
        thread.start();
    }

    /** Reports a failed request. Any thread may call this. */
    void suspect() {
        suspicions.offer(true);
    }

    private void run() {
        try {
            while (true) {
                long waitNs = retriesNs.values().stream()
                        .mapToLong(retryNs -> retryNs - System.nanoTime())
                        .min()
                        .orElse(Long.MAX_VALUE);
                probe(suspicions.poll(waitNs, TimeUnit.NANOSECONDS) != null);
                Thread.sleep(PAUSE_MS);
            }
        } catch (InterruptedException _) {
            // closed
        }
    }

    private void probe(boolean hasFailure) {
        Set<NodeAddress> before = Set.copyOf(retriesNs.keySet());
        List<NodeAddress> due = servers.stream()
                .filter(server ->
                        retriesNs.get(server) instanceof Long retryNs ? retryNs - System.nanoTime() <= 0 : hasFailure)
                .toList();
        List<Boolean> answers = due.stream()
                .gather(Gatherers.mapConcurrent(PROBES_AT_ONCE, this::answers))
                .toList();
        for (int i = 0; i < due.size(); i++) {
            NodeAddress server = due.get(i);
            if (answers.get(i)) {
                if (retriesNs.remove(server) != null) {
                    LOG.info("{} answers again, and is back in its pool", server);
                }
            } else if (retriesNs.put(server, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(rule.forMs)) == null) {
                LOG.warn("{} does not answer, and is ejected from its pool for at least {} ms", server, rule.forMs);
            }
        }
        if (!before.equals(retriesNs.keySet()) && !Thread.currentThread().isInterrupted()) {
            listener.accept(Set.copyOf(retriesNs.keySet()));
        }
    }

    private boolean answers(NodeAddress server) {
        return IntStream.range(0, rule.failures).anyMatch(_ -> rule.probe.test(server));
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
