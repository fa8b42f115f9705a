package dev.torc.console.live;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Right;
import dev.torc.console.users.User;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The part of the API that shows how the nodes are.
 *
 * <pre>
 * GET /v1/cluster     shards, nodes and figures; ?since=UNIXMILLIS adds the history from then on
 * GET /v1/activity    hot keys, big keys, slow requests and clients of all nodes
 * </pre>
 */
public final class LiveApi {
    /** Heap that the figures of one node and one moment take in a reply. */
    private static final int FIGURES_BYTES = 800;

    private final Watcher watcher;
    private final Supplier<Knowledge> managers;

    /** @param managers returns at once what they know */
    public LiveApi(Watcher watcher, Supplier<Knowledge> managers) {
        this.watcher = watcher;
        this.managers = managers;
    }

    /** Serves {@code /v1/cluster}. */
    public void cluster(Exchange exchange, User user) throws IOException {
        Long since = since(exchange);
        Watcher.View view = watcher.view();
        long points = since == null
                ? 0
                : Math.clamp((System.currentTimeMillis() - since) / Watcher.PERIOD_MS, 0, NodeWatch.HISTORY_MAX);
        exchange.allowance()
                .take((view.watches().size() + points * view.members().shards().size()) * FIGURES_BYTES);
        exchange.reply(200, new Picture(view, managers.get(), node -> user.mayAt(node, Right.HOT_KEYS)).toMap(since));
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
        exchange.reply(200, Activity.of(watcher.view(), user.commands()));
    }
}
