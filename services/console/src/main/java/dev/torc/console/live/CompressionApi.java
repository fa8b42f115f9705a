package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.protocol.client.RespValue;
import dev.torc.savings.SavingsEstimator;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/** {@code GET /v1/compression}: what compression would save. It reads the sample with the user's own permissions. */
public final class CompressionApi {
    /** An estimate takes seconds of CPU time, possibly in a server's process. */
    private final Semaphore turn = new Semaphore(1);

    private final Watcher watcher;

    public CompressionApi(Watcher watcher) {
        this.watcher = watcher;
    }

    public void serve(Exchange exchange, User user) throws IOException {
        if (!turn.tryAcquire()) {
            throw new Problem(Problem.TOO_MANY, "another estimate is running; try again in a few seconds");
        }
        try {
            Commands commands = user.commands().forBytes();
            exchange.reply(
                    200,
                    SavingsEstimator.estimate(
                                    commands.primaries(),
                                    (node, database, all) -> ask(commands, node, database, all),
                                    SavingsEstimator.DEFAULT_SAMPLES,
                                    _ -> {})
                            .json()
                            .put("advice", advice(commands)));
        } finally {
            turn.release();
        }
    }

    /** Says how to turn compression on where it is off. Returns nothing if the user may not see the setting. */
    private String advice(Commands commands) throws IOException {
        Map<String, List<Node>> bySetting = new HashMap<>();
        boolean hasManagers = false;
        for (Members.Shard shard : watcher.view().members().shards()) {
            if (!shard.nodes().isEmpty()) {
                Node primary = shard.nodes().getFirst().node();
                bySetting
                        .computeIfAbsent(setting(commands, primary, "compression"), _ -> new ArrayList<>())
                        .add(primary);
                hasManagers |= !setting(commands, primary, "cluster-managers").isEmpty();
            }
        }
        List<Node> off = bySetting.get("no");
        if (off == null) {
            return bySetting.containsKey("auto") ? "Compression starts by itself when memory is nearly full." : "";
        }
        return hasManagers
                ? "Compression is off. To turn it on, run: torc cluster config set compression auto"
                : "Compression is off. To turn it on, send CONFIG SET compression auto to "
                        + off.stream().map(Node::address).collect(Collectors.joining(", ")) + ".";
    }

    /** Returns a node's setting, or nothing if the node does not tell it. */
    private static String setting(Commands commands, Node node, String name) {
        try {
            List<RespValue> pair =
                    commands.runAt(node, words("CONFIG", "GET", name)).items();
            return pair.isEmpty() ? "" : pair.getLast().text();
        } catch (IOException e) {
            return "";
        }
    }

    private static List<RespValue> ask(Commands commands, Node node, int database, List<byte[][]> all)
            throws IOException {
        long heldBefore = commands.allowance().held();
        List<RespValue> replies = commands.in(database).at(node, all);
        commands.allowance().giveBack(commands.allowance().held() - heldBefore);
        return replies;
    }
}
