package dev.torc.manager;

import dev.torc.coordination.EmbeddedZooKeeper;
import dev.torc.coordination.LinkProbe;
import dev.torc.coordination.Managers;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.topology.Finding;
import dev.torc.topology.Finding.Kind;
import dev.torc.topology.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/**
 * Checks whether this manager could form a quorum with any of the others, and publishes its {@link Finding findings}. A
 * working ensemble does not prove that, because it uses only established connections to the current leader.
 */
final class EnsembleCheck implements AutoCloseable {
    private static final int MIN_REDUNDANT = 3;

    private record Link(int peer, String host, int port, boolean mustListen) {
        boolean works() {
            LinkProbe result = LinkProbe.of(host, port);
            return result == LinkProbe.ACCEPTED || (result == LinkProbe.REFUSED && !mustListen);
        }
    }

    private final int id;
    private final EmbeddedZooKeeper server;
    private final ZooKeeperCoordination coordination;
    private final Thread thread;
    private volatile boolean reachesRunningPeers;

    EnsembleCheck(int id, EmbeddedZooKeeper server, ZooKeeperCoordination coordination) {
        this.id = id;
        this.server = server;
        this.coordination = coordination;
        thread = LinkProbe.repeat(this::check);
    }

    /** A stopped peer does not count, because a rollout replaces a broken pod only while all others are ready. */
    boolean isReady() {
        return reachesRunningPeers && !server.absentServers().contains(id);
    }

    private boolean check() {
        Managers managers = server.managers();
        String self = managers.get(id).forClients();
        List<Link> links = links(managers);
        List<Link> broken = links.stream()
                .gather(Gatherers.mapConcurrent(
                        links.size() + 1, link -> link.works() ? List.<Link>of() : List.of(link)))
                .flatMap(List::stream)
                .toList();
        List<Finding> findings = new ArrayList<>();
        for (int absent : server.absentServers()) {
            findings.add(
                    new Finding(Kind.ABSENT_MANAGER, self, managers.get(absent).forClients(), 0));
        }
        for (Link link : broken) {
            findings.add(
                    new Finding(Kind.MANAGER_LINK, self, managers.get(link.peer).forClients(), link.port));
        }
        boolean isHealthy = findings.isEmpty();
        if (managers.addresses().size() < MIN_REDUNDANT) {
            findings.add(Finding.aboutSelf(Kind.FEW_MANAGERS, self));
        }
        coordination.publish(Paths.findingsOfManager(id), Finding.encode(findings));
        reachesRunningPeers = broken.stream().map(Link::peer).distinct().noneMatch(this::isRunning);
        return isHealthy;
    }

    private List<Link> links(Managers managers) {
        List<Link> links = new ArrayList<>();
        for (int peer = 1; peer <= managers.addresses().size(); peer++) {
            Managers.Address address = managers.get(peer);
            if (peer != id) {
                links.add(new Link(peer, address.host(), address.quorumPort(), server.follows(peer)));
                links.add(new Link(peer, address.host(), address.electionPort(), true));
            }
        }
        return links;
    }

    /** A manager's znode exists while it is connected, even if it has no findings. Older versions have none. */
    private boolean isRunning(int peer) {
        CompletableFuture<Boolean> exists = new CompletableFuture<>();
        coordination.version(Paths.findingsOfManager(peer), (_, version) -> exists.complete(version >= 0));
        return exists.completeOnTimeout(true, 1, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
