package dev.torc.app.cluster;

import dev.torc.app.process.Supervisor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All parts of a {@link TryPlan}, in this process or each in its own. */
public final class TryCluster implements AutoCloseable {
    private final List<TryPart> managers = new ArrayList<>();
    private final List<TryPart> nodes = new ArrayList<>();

    private TryCluster() {}

    /**
     * Starts all parts at once.
     *
     * @param news gets a message when a process ends and when it starts again
     * @throws IOException if a part cannot start; all others are stopped then
     */
    public static TryCluster start(TryPlan plan, boolean processes, Consumer<String> news) throws IOException {
        plan.checkPorts();
        TryCluster cluster = new TryCluster();
        // Virtual threads that load many classes at once can block all their carriers for good.
        try (ExecutorService starting = Executors.newCachedThreadPool()) {
            List<Future<TryPart>> parts = new ArrayList<>();
            for (String name : plan.parts()) {
                parts.add(starting.submit(
                        () -> processes ? SupervisedPart.start(plan, name, news) : TryPart.start(plan, name)));
            }
            IOException failure = null;
            for (int i = 0; i < parts.size(); i++) {
                try {
                    (i < TryPlan.MANAGERS ? cluster.managers : cluster.nodes)
                            .add(parts.get(i).get());
                } catch (ExecutionException e) {
                    Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
                    failure = new IOException(plan.parts().get(i) + " cannot start: " + cause.getMessage(), cause);
                }
            }
            if (failure != null) {
                cluster.close();
                throw failure;
            }
            return cluster;
        } catch (InterruptedException e) {
            cluster.close();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the cluster starts", e);
        }
    }

    /**
     * Returns the process id of a node, or 0 if it is not running.
     *
     * @param node number of the node, from 1 on
     */
    long pid(long node) {
        int index = (int) node - 1;
        if (index < 0 || index >= nodes.size()) {
            return 0;
        }
        return nodes.get(index) instanceof SupervisedPart(Supervisor process)
                ? process.pid()
                : ProcessHandle.current().pid();
    }

    /** Returns why a part cannot start, or null if all can. */
    @Nullable String failure() {
        return Stream.concat(managers.stream(), nodes.stream())
                .map(part -> part instanceof SupervisedPart(Supervisor process) ? process.failure() : null)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Stops the nodes before the managers, so that none of them is replaced. */
    @Override
    public void close() {
        close(nodes);
        close(managers);
    }

    private static void close(List<TryPart> parts) {
        for (TryPart part : parts) {
            if (part instanceof SupervisedPart(Supervisor process)) {
                process.stop();
            }
        }
        parts.forEach(TryPart::close);
        parts.clear();
    }
}
