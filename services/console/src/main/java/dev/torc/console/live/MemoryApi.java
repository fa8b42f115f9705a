package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Exchange;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Serves {@code GET /v1/memory}: the hit ratio by memory and the causes of misses, for all nodes and for each. */
public record MemoryApi(Watcher watcher) {
    /** Heap that one node's curve takes in a reply. */
    private static final int CURVE_BYTES = 4_000;

    private record Answer(Members.Member member, @Nullable NodeCurve curve, String problem) {}

    public void serve(Exchange exchange, User user) throws IOException {
        Watcher.View view = watcher.view();
        exchange.allowance().take((long) view.members().inShards().size() * CURVE_BYTES);
        List<NodeCurve> curves = new ArrayList<>();
        List<Map<String, Object>> nodes = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        for (Answer answer : view.askAll((member, watch) -> ask(user.commands(), member, watch))) {
            String address = answer.member.node().address();
            if (answer.curve == null) {
                String prefix = answer.problem.contains(address) ? "" : address + ": ";
                problems.add("A node is left out. " + prefix + answer.problem);
            } else {
                curves.add(answer.curve);
                Map<String, Object> node = new LinkedHashMap<>();
                node.put("node", address);
                node.put("primary", answer.member.isPrimary());
                node.putAll(NodeCurve.sum(List.of(answer.curve)));
                nodes.add(node);
            }
        }
        Map<String, Object> data = NodeCurve.sum(curves);
        data.put("nodes", nodes);
        data.put("problems", problems);
        exchange.reply(200, data);
    }

    private static Answer ask(Commands commands, Members.Member member, @Nullable NodeWatch watch) {
        if (watch != null && !watch.problem().isEmpty()) {
            return new Answer(member, null, watch.problem());
        }
        try {
            RespValue info = commands.runAt(member.node(), words("INFO", "curve", "memory", "ssd"));
            NodeCurve curve = new NodeCurve(InfoReply.parse(info.text()), member.isPrimary());
            return curve.status().isEmpty()
                    ? new Answer(member, null, "it is Redis or an older Torc, and has no INFO curve")
                    : new Answer(member, curve, "");
        } catch (IOException e) {
            return new Answer(member, null, String.valueOf(e.getMessage()));
        }
    }
}
