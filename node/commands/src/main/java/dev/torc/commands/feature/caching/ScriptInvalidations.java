package dev.torc.commands.feature.caching;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.state.StateKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Passes the tags that scripts invalidate on to the other shards. The session holds its replies until these have
 * confirmed. One per event loop.
 */
public final class ScriptInvalidations {
    private static final StateKey<Call, ScriptInvalidations> KEY = new StateKey<>(ScriptInvalidations::new);
    private static final int FIRST_TAG = 2;
    private static final int TAGS_PER_COMMAND = 1_000;

    private final Call call;
    private final ServerState server;

    /** The tags that are not sent yet, and the oldest topology under which they were invalidated here. */
    private final List<byte[]> tags = new ArrayList<>();

    private long epoch;
    private @Nullable CompletableFuture<Boolean> confirmed;

    private ScriptInvalidations(Call call) {
        this.call = call;
        this.server = call.server();
    }

    public static ScriptInvalidations of(Call call) {
        return call.states().get(KEY);
    }

    /** Whether a script's command is passed on. */
    public static boolean covers(CommandSpec spec) {
        return spec.fullName().equals("invalidate|tag") || spec.fullName().equals("invalidate|family");
    }

    /** Takes the call's command, which has run on this shard, if a script has sent it and there are other shards. */
    static void passOn(Call call) {
        if (call.inScript()
                && call.server().cluster() instanceof Cluster cluster
                && cluster.view() instanceof ClusterView view
                && view.shards().size() > 1) {
            // The copy of frozen slots may be complete, so the command must run again once they have their new owner.
            of(call).add(view.hasFrozen() ? AllShards.NOT_RUN : view.epoch());
        }
    }

    /** Treats the running script as one that invalidates even if it skips that branch, so that a proxy learns of it. */
    public void expect() {
        confirmed = confirmed == null ? CompletableFuture.completedFuture(true) : confirmed;
    }

    private void add(long currentEpoch) {
        if (call.is(1, "family")) {
            send("FAMILY", List.of(call.bytes(FIRST_TAG)), currentEpoch);
            return;
        }
        for (int i = FIRST_TAG; i < call.count(); i++) {
            epoch = tags.isEmpty() ? currentEpoch : Math.min(epoch, currentEpoch);
            tags.add(call.bytes(i));
            if (tags.size() == TAGS_PER_COMMAND) {
                sendTags();
            }
        }
    }

    private void sendTags() {
        send("TAG", tags, epoch);
        tags.clear();
    }

    private void send(String subcommand, List<byte[]> arguments, long ranUnder) {
        List<byte[]> words = new ArrayList<>();
        words.add("INVALIDATE".getBytes(StandardCharsets.US_ASCII));
        words.add(subcommand.getBytes(StandardCharsets.US_ASCII));
        words.addAll(arguments);
        CompletableFuture<Boolean> sent = server.replication()
                .allShards()
                .passOn(words, ranUnder)
                .thenApply(result -> !(result instanceof AllShards.Failed));
        confirmed = confirmed == null ? sent : confirmed.thenCombine(sent, Boolean::logicalAnd);
    }

    /** Ends a session's turn. Returns whether all shards will have confirmed, or null if nothing was passed on. */
    public @Nullable CompletableFuture<Boolean> take() {
        if (!tags.isEmpty()) {
            sendTags();
        }
        CompletableFuture<Boolean> taken = confirmed;
        confirmed = null;
        return taken;
    }
}
