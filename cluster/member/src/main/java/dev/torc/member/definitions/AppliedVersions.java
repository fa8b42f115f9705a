package dev.torc.member.definitions;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Paths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The values in the coordination tree by which nodes tell how far they have followed the definitions. */
final class AppliedVersions {
    /**
     * What a node tells.
     *
     * @param handedIn the shard whose notes it has handed to the managers, or a dash
     */
    record Progress(String origin, int version, String handedIn) {
        private static final String KIND = "torc-follower 1 ";
        private static final Pattern LINE = Pattern.compile(KIND + "(\\w+) (\\d{1,9}) (\\S+)");

        byte[] encode() {
            return (KIND + origin + " " + version + " " + handedIn).getBytes(StandardCharsets.US_ASCII);
        }

        static Optional<Progress> decode(Versioned found) {
            Matcher line = LINE.matcher(new String(found.value(), StandardCharsets.US_ASCII));
            return line.matches()
                    ? Optional.of(new Progress(line.group(1), Integer.parseInt(line.group(2)), line.group(3)))
                    : Optional.empty();
        }

        boolean has(Edition edition) {
            return origin.equals(edition.head().origin()) && version >= edition.version();
        }
    }

    private final WaitingCoordination tree;
    private final String path;
    private @Nullable Progress told;

    AppliedVersions(WaitingCoordination tree, String node) {
        this.tree = tree;
        this.path = Paths.follower(node);
    }

    /** Tells this node's progress, if that is new. One thread calls this. */
    void tell(Progress progress) throws IOException {
        while (!progress.equals(told)) {
            Versioned found = tree.read(path);
            if (found == null) {
                tree.tryCommit(new Change.Create(Paths.FOLLOWERS, new byte[0]));
                removeForgotten();
            }
            told = tree.tryCommit(Change.write(path, progress.encode(), found)) ? progress : null;
        }
    }

    /** Deletes the values of nodes that the cluster has forgotten. Each new node does so, so they do not pile up. */
    private void removeForgotten() throws IOException {
        Set<String> forgotten = new HashSet<>(tree.children(Paths.FOLLOWERS));
        tree.children(Paths.NODES).forEach(forgotten::remove);
        for (String node : forgotten) {
            Versioned found = tree.read(Paths.follower(node));
            if (found != null) {
                tree.tryCommit(new Change.Delete(Paths.follower(node), found.version()));
            }
        }
    }

    /** Returns those of some nodes that have not told such progress. Any thread. */
    List<String> lacking(List<String> nodes, Predicate<Progress> wanted) throws IOException {
        List<Optional<Versioned>> found =
                tree.readAll(nodes.stream().map(Paths::follower).toList());
        List<String> lacking = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++) {
            if (found.get(i).flatMap(Progress::decode).filter(wanted).isEmpty()) {
                lacking.add(nodes.get(i));
            }
        }
        return lacking;
    }
}
