package dev.torc.app.cluster;

import dev.torc.app.process.Supervisor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All parts of a {@link TryPlan}, in this process or each in its own. */
public final class TryCluster implements AutoCloseable {
    private final List<Supervisor> managers = new ArrayList<>();
    private final List<Supervisor> nodes = new ArrayList<>();

    private TryCluster() {}

    /**
     * Starts all parts at the same time.
     *
     * @param news gets a message when a part is restarted
     * @throws IOException if a part cannot start; all others are stopped then
     */
    public static TryCluster start(TryPlan plan, boolean processes, Consumer<String> news) throws IOException {
        plan.checkPorts();
        TryParts parts = new TryParts(plan, news);
        TryCluster cluster = new TryCluster();
        for (int id = 1; id <= TryPlan.MANAGERS; id++) {
            cluster.managers.add(new Supervisor("manager-" + id, parts.manager(id, !processes), news));
        }
        for (int number = 1; number <= plan.nodes(); number++) {
            cluster.nodes.add(new Supervisor("node-" + number, parts.node(number, !processes), news));
        }
        try {
            for (Supervisor part : cluster.all().toList()) {
                part.awaitStart();
            }
            return cluster;
        } catch (IOException e) {
            cluster.close();
            throw e;
        }
    }

    private Stream<Supervisor> all() {
        return Stream.concat(managers.stream(), nodes.stream());
    }

    /** Returns the process ID of a node, which is numbered from 1, or 0 if it is not running. */
    long pid(long node) {
        return node < 1 || node > nodes.size() ? 0 : nodes.get((int) node - 1).pid();
    }

    /** Returns why a part cannot start, or null if all can. */
    @Nullable String failure() {
        return all().map(Supervisor::failure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Stops the nodes before the managers, so that none of them is replaced. */
    @Override
    public void close() {
        for (List<Supervisor> parts : List.of(nodes, managers)) {
            parts.forEach(Supervisor::stop);
            parts.forEach(Supervisor::close);
        }
    }
}
