package dev.torc.app.cluster;

import dev.torc.app.process.LocalPorts;
import dev.torc.coordination.Managers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster on one machine, for {@code torc cluster try}. The nodes' ports begin at {@code port}, the managers' 10,000
 * above.
 *
 * @param nodes number of nodes; more than shards and replicas need if the directory has more from an earlier run
 * @param settings further options of each node
 */
public record TryPlan(int shards, int replicas, int nodes, int port, Path directory, List<String> settings) {
    static final int MANAGERS = 3;
    static final String CLUSTER = ManagerAccess.DEFAULT_NAME;
    static final int MANAGER_DISTANCE = 10_000;

    /** Distance between the managers' ports for clients, for the leader and for elections. */
    private static final int KINDS_DISTANCE = 10;

    /** Distance from the first port to the highest one that the cluster needs. */
    static final int PORTS_ABOVE = MANAGER_DISTANCE + 3 * KINDS_DISTANCE;

    /** @param spares number of nodes beyond those that shards and replicas need */
    public static TryPlan of(int shards, int replicas, int spares, int port, Path directory) throws IOException {
        int nodes = shards * (1 + replicas) + spares;
        while (Files.isDirectory(directory.resolve("node-" + (nodes + 1)))) {
            nodes++;
        }
        return new TryPlan(shards, replicas, nodes, port, directory, List.of());
    }

    /** Returns the same plan with further options for each node. */
    public TryPlan with(String... options) {
        return new TryPlan(shards, replicas, nodes, port, directory, List.of(options));
    }

    int port(int node) {
        return port + node - 1;
    }

    Path directory(String part) {
        return directory.resolve(part);
    }

    /**
     * Checks that the ports are free. Otherwise another process's cluster would be shown as this one.
     *
     * @throws IOException if another process has one of the ports
     */
    void checkPorts() throws IOException {
        int manager = port + MANAGER_DISTANCE;
        IntStream ofManagers =
                IntStream.range(0, 3 * MANAGERS).map(i -> manager + i / MANAGERS * KINDS_DISTANCE + i % MANAGERS);
        for (int each : IntStream.concat(IntStream.range(port, port + nodes), ofManagers)
                .toArray()) {
            try {
                LocalPorts.requireFree(each);
            } catch (IOException e) {
                throw new IOException("port " + each + " is taken (another --port may be free): " + e.getMessage(), e);
            }
        }
    }

    public Managers managers() {
        return Managers.parse(managerList());
    }

    /** Returns the value of the managers' {@code --managers}. */
    String managerList() {
        int first = port + MANAGER_DISTANCE;
        return IntStream.range(first, first + MANAGERS)
                .mapToObj(at -> "127.0.0.1:" + at + ":" + (at + KINDS_DISTANCE) + ":" + (at + 2 * KINDS_DISTANCE))
                .collect(Collectors.joining(","));
    }

    /** Deletes a directory with all that is in it. */
    public static void delete(Path directory) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(directory)) {
            files = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
