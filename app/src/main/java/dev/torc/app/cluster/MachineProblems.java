package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.text.TextFile;
import dev.torc.topology.Finding;
import dev.torc.topology.Size;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The problems that {@code torc up} has found on this machine, which the managers cannot know. Their file has the
 * supervisor's process ID, and then a paragraph for each problem. A picocli mixin.
 */
public final class MachineProblems {
    /** Begins the problem that puts the cluster at risk, although its nodes and managers may all work. */
    public static final String NOT_SERVING =
            "These machines serve no applications, or fail the handshake with a peer: ";

    /** Begins the problem that an operator must choose between clusters, which also counts as a risk. */
    public static final String RIVALS = "The machines have the data of different clusters. ";

    private static final String SEPARATOR = "\n\n";

    @Option(names = "--problems-file", hidden = true)
    private @Nullable Path file;

    @Option(names = "--default-replicas", hidden = true)
    private int defaultReplicas;

    /** Returns the arguments that set this mixin's options. */
    public static List<String> options(Path file, int defaultReplicas) {
        return List.of("--problems-file=" + file, "--default-replicas=" + defaultReplicas);
    }

    /** Marks a cluster as at risk while it has fewer managers, proxies or replicas than its machines should run. */
    ClusterReport amend(ClusterReport report, List<String> problems) {
        int wanted = report.size() instanceof Size size ? Math.min(size.replicas(), defaultReplicas) : defaultReplicas;
        // During a shrink, shards that leave may have given up their replicas, and the others await those machines.
        boolean shrinks = report.size() instanceof Size size
                && size.state() == Size.State.WANTED
                && report.topology().shards().size() > size.shards();
        int needed = shrinks ? Math.min(wanted, 1) : wanted;
        boolean lacksReplicas = report.topology().shards().stream()
                .anyMatch(shard -> shard.replicas().size() < needed && !(shrinks && shard.weight() == 0));
        boolean lacksManagers = defaultReplicas > 0
                && !report.findings(Finding.Kind.FEW_MANAGERS).isEmpty();
        return lacksManagers
                        || problems.stream()
                                .anyMatch(problem -> problem.startsWith(NOT_SERVING) || problem.startsWith(RIVALS))
                        || lacksReplicas
                ? report.with(List.of(Finding.aboutSelf(Finding.Kind.UNUSED_MACHINES, "")))
                : report;
    }

    static List<Advice> advice(List<String> problems) {
        return problems.stream()
                .map(text -> new Advice(Advice.Level.WARNING, Advice.Source.CONFIGURATION, text))
                .toList();
    }

    public static String encode(Collection<String> problems) {
        return ProcessHandle.current().pid() + SEPARATOR + String.join(SEPARATOR, problems);
    }

    List<String> read() throws IOException {
        return file == null ? List.of() : read(file);
    }

    /** Returns nothing if the supervisor has exited. */
    public static List<String> read(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return List.of();
        }
        List<String> parts = List.of(TextFile.read(file).utf8().strip().split(SEPARATOR, -1));
        boolean isCurrent = parts.getFirst().matches("\\d{1,18}")
                && ProcessHandle.of(Long.parseLong(parts.getFirst())).isPresent();
        return isCurrent ? parts.subList(1, parts.size()) : List.of();
    }
}
