package dev.torc.console.shell;

import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command without a key, and the nodes that its {@code request_policy} tip sends it to. */
record Broadcast(CommandTable.Info info, List<Node> nodes) {
    /** The values of {@code response_policy} whose replies can be merged. Without the tip, they are concatenated. */
    private static final Set<String> MERGED = Set.of("", "all_succeeded", "one_succeeded", "agg_sum");

    /** Matches the commands whose effect a Torc node passes on to the whole cluster. */
    private static final Pattern PASSED_ON = Pattern.compile(
            "acl\\|(set|del)user|(function|invalidate|shield)\\|(?!stats).*|torc\\|(config|placement)|ft\\..*|s?publish");

    /** Chooses only the first primary if the command has no tip, or if its replies cannot be merged. */
    static Broadcast of(CommandTable.Info info, SlotMap map) {
        return new Broadcast(
                info,
                switch (policyOf(info)) {
                    case "all_shards" -> map.primaries();
                    case "all_nodes" -> allNodes(map);
                    default -> List.of(map.primaries().getFirst());
                });
    }

    /**
     * Returns how many nodes are unaffected because the command was sent to only one.
     *
     * @param unlisted the nodes that the map omits, because they are down or syncing
     */
    int otherNodes(SlotMap map, int unlisted) {
        boolean reachesAll = isFor("all_shards")
                || isFor("all_nodes")
                || PASSED_ON.matcher(info.name()).matches();
        return reachesAll ? 0 : allNodes(map).size() + unlisted - nodes.size();
    }

    /** Whether the command is sent as the given {@code request_policy} says. */
    boolean isFor(String policy) {
        return policyOf(info).equals(policy);
    }

    private static String policyOf(CommandTable.Info info) {
        return MERGED.contains(info.tip("response_policy")) ? info.tip("request_policy") : "";
    }

    /** Returns the primaries, and then their replicas. */
    static List<Node> allNodes(SlotMap map) {
        return Stream.concat(
                        map.primaries().stream(),
                        map.primaries().stream().flatMap(primary -> map.replicas(primary).stream()))
                .toList();
    }

    /**
     * Runs the command at each node, and returns the replies that are no errors.
     *
     * @throws Problem if it fails anywhere, or for {@code one_succeeded} everywhere. The message says where it has run
     */
    List<RespValue> run(Commands commands, byte[][] command) throws IOException {
        List<RespValue> replies = new ArrayList<>();
        List<String> succeeded = new ArrayList<>();
        List<String> failed = new ArrayList<>();
        List<IOException> failures = new ArrayList<>();
        for (Node node : nodes) {
            try {
                replies.add(Commands.checked(commands.alone(node, command)));
                succeeded.add(node.address());
            } catch (IOException e) {
                failures.add(e);
                failed.add(node.address() + " (" + (e instanceof Problem known ? known.text() : e.getMessage()) + ")");
            }
        }
        if (replies.isEmpty()) {
            throw failures.getFirst();
        }
        if (!failed.isEmpty() && !info.tip("response_policy").equals("one_succeeded")) {
            throw new Problem(
                    Problem.BAD_GATEWAY,
                    "the command has run on " + String.join(", ", succeeded) + ", but failed on "
                            + String.join(", ", failed));
        }
        return replies;
    }
}
