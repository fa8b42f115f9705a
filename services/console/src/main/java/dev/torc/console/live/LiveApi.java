package dev.torc.console.live;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Right;
import dev.torc.console.users.User;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of the API that shows how the nodes are.
 *
 * <pre>
 * GET /v1/cluster     shards, nodes and figures; ?since=UNIXMILLIS adds the history from then on
 * GET /v1/history     figures and events of the last ?minutes, of all shards together or of one ?shard
 * GET /v1/activity    hot keys, big keys, slow requests and clients of all nodes; ?filter searches them
 * </pre>
 */
public final class LiveApi {
    /** Heap that the figures of one node and one moment take in a reply. */
    private static final int FIGURES_BYTES = 800;

    private static final int MINUTES_MAX = (int) TimeUnit.MILLISECONDS.toMinutes(Timeline.KEPT_MS);

    private final Watcher watcher;
    private final Supplier<ManagerView> managers;

    /** @param managers returns what they know */
    public LiveApi(Watcher watcher, Supplier<ManagerView> managers) {
        this.watcher = watcher;
        this.managers = managers;
    }

    /** Serves {@code /v1/cluster}. */
    public void cluster(Exchange exchange, User user) throws IOException {
        Long since = since(exchange);
        Watcher.View view = watcher.view();
        ManagerView known = managersOf(view);
        long points = since == null
                ? 0
                : Math.clamp((System.currentTimeMillis() - since) / Watcher.PERIOD_MS, 0, Timeline.ROUNDS_MAX);
        exchange.allowance()
                .take((view.watches().size() + points * view.members().shards().size()) * FIGURES_BYTES);
        ClusterJson json = new ClusterJson(
                view, known, node -> user.mayAt(node, Right.HOT_KEYS), node -> user.mayAt(node, Right.LARGEST_KEYS));
        Map<String, Object> data = json.toMap(since);
        String caveat = view.members().caveat();
        List<Map<String, String>> advice = new ArrayList<>(
                caveat.isEmpty()
                        ? known.advice(known.showsConfiguration() && user.may(Right.OPERATE))
                        : List.of(warning(caveat)));
        if (!view.refusal().isEmpty()) {
            advice.addFirst(warning("The nodes and their roles may be outdated, because the servers refuse the"
                    + " console's own connection: " + view.refusal()));
        }
        data.put("advice", advice);
        exchange.reply(200, data);
    }

    private static Map<String, String> warning(String text) {
        return Map.of("level", "warning", "text", text);
    }

    /** Returns what the managers know, and names the shards by it. It does not apply to a view of a single server. */
    private ManagerView managersOf(Watcher.View view) {
        ManagerView known = view.members().isCluster() ? managers.get() : ManagerView.NONE;
        view.tracks().forEach(shard -> shard.learnName(known));
        return known;
    }

    /** Serves {@code /v1/history}. */
    public void history(Exchange exchange, User user) throws IOException {
        long spanMs = TimeUnit.MINUTES.toMillis(exchange.number("minutes", MINUTES_MAX, MINUTES_MAX));
        String name = exchange.text("shard");
        Watcher.View view = watcher.view();
        managersOf(view);
        Track only = view.tracks().stream()
                .filter(shard -> shard.name().equals(name))
                .findFirst()
                .orElse(null);
        if (name != null && only == null) {
            throw new Problem(
                    Problem.NOT_FOUND, "there is no shard " + name + " (expected: an id of /v1/cluster's shards)");
        }
        exchange.allowance().take((2L * Timeline.MEANS_MAX + Events.KEPT_MAX) * FIGURES_BYTES);
        exchange.reply(200, view.timeline().toMap(System.currentTimeMillis(), spanMs, only));
    }

    private static @Nullable Long since(Exchange exchange) throws Problem {
        String since = exchange.text("since");
        if (since == null) {
            return null;
        }
        if (!since.matches("[0-9]{1,15}")) {
            throw Problem.badRequest("since=" + since + " (expected: Unix milliseconds, 0 for all)");
        }
        return Long.parseLong(since);
    }

    /** Serves {@code /v1/activity}. */
    public void activity(Exchange exchange, User user) throws IOException {
        exchange.reply(200, Activity.of(watcher.view(), user.commands(), exchange.text("filter", "")));
    }
}
