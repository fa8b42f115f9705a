package dev.torc.acceptance.failover;

import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * The network between the processes of one cluster, in user space: a proxy before each port. Each direction between two
 * of them can have a fault of its own. What a cut holds back arrives when it heals, as with TCP.
 *
 * <p>To tell who has opened a connection, the proxy listens on one loopback address for each process. All of them call
 * it {@link #HOST}: a hosts file of its own gives each process its address. (Linux answers on all of 127.0.0.0/8.)
 */
final class Network implements AutoCloseable {
    /** The place of everybody who is no process of the cluster. */
    static final String CLIENTS = "clients";

    /** Everybody's name for the proxies. */
    static final String HOST = "localhost";

    private static final long LOOK_AGAIN_MS = 5;

    /** One direction between two places. */
    private record Way(String from, String to) {}

    /** Addresses of places. */
    private final Map<String, String> places = new LinkedHashMap<>();

    /** The forwarder for the connections that one place opens to a port of another. */
    private record Route(Way way, Forwarder forwarder) {}

    private final List<Route> routes = new CopyOnWriteArrayList<>();

    /** Milliseconds that bytes take on a way; {@link Long#MAX_VALUE}: they wait until it has healed. */
    private final Map<Way, Long> delays = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /** @param processes all places but {@link #CLIENTS} */
    Network(List<String> processes) {
        places.put(CLIENTS, TestCluster.HOST);
        processes.forEach(process -> places.put(process, "127.0.1." + places.size()));
    }

    Set<String> places() {
        return places.keySet();
    }

    /** Returns a flag for the JVM of a process. */
    String flag(String place, Path home) throws IOException {
        Path hosts = home.resolve(place + ".hosts");
        String ownName = InetAddress.getLocalHost().getHostName();
        Files.writeString(hosts, places.get(place) + " " + HOST + "\n" + TestCluster.HOST + " " + ownName + "\n");
        return "-Djdk.net.hosts.file=" + hosts;
    }

    /** Returns a port on which everybody else can reach this one. */
    int before(String place, int port) throws IOException {
        int proxy = FreePort.find();
        for (Map.Entry<String, String> from : places.entrySet()) {
            Way there = new Way(from.getKey(), place);
            Way back = new Way(place, from.getKey());
            Forwarder forwarder = new Forwarder(port, from.getValue(), proxy);
            routes.add(new Route(there, forwarder.filter(bytes -> travel(there, bytes), bytes -> travel(back, bytes))));
        }
        return proxy;
    }

    // ---- faults

    void delay(String from, String to, long ms) {
        delays.put(new Way(from, to), ms);
    }

    /** Nothing arrives that way; connections stay open. */
    void cut(String from, String to) {
        delay(from, to, Long.MAX_VALUE);
    }

    /** All is as it should be again. */
    void heal() {
        delays.clear();
    }

    /** Ends their connections for one of two places; the other one hears nothing of it. */
    void halfClose(String one, String other) {
        for (Route route : routes) {
            boolean isOpener = route.way.equals(new Way(one, other));
            if (isOpener || route.way.equals(new Way(other, one))) {
                route.forwarder.halfClose(isOpener);
            }
        }
    }

    /** Returns bytes that are sent now when they have arrived. */
    private byte[] travel(Way way, byte[] bytes) throws InterruptedException {
        long sentNs = System.nanoTime();
        while (!closed && System.nanoTime() - sentNs < TimeUnit.MILLISECONDS.toNanos(delays.getOrDefault(way, 0L))) {
            TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MS);
        }
        return bytes;
    }

    @Override
    public void close() {
        closed = true;
        routes.forEach(route -> route.forwarder.close());
    }
}
