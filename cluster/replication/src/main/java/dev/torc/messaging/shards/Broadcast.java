package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.messaging.shards.ShardLink.Answer;
import dev.torc.protocol.reply.Errors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One command on its way to all shards' primaries, including this server. It has no thread: each answer moves it on.
 * Thread-safe.
 *
 * <p>Meanwhile slots may move and shards may fail over. A key could move from a shard that has not run the command yet
 * to one that already has. So all shards must run the command under the same version of the topology, which is also
 * this server's. Until that is so, the command is sent again, in rounds.
 *
 * <p>Each shard gives an invalidation of tags its own number, and passes it on to the targets of its slot moves and to
 * other regions. So all shards learn the highest number before the client gets its answer. Whatever the client writes
 * afterwards outlives all these numbers, wherever it meets them.
 *
 * <p>Telling the highest number may take a second round trip. One number chosen beforehand would miss an old value
 * whose number TAG has raised meanwhile.
 */
final class Broadcast {
    /** How long a command is repeated. Most failovers take less. */
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(5);

    private static final Executor AFTER_PAUSE = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private final ServerState server;
    private final ShardLinks links;
    private final int db;
    private final int carrier;
    private final byte[] command;
    private final long endNs;
    private final CompletableFuture<String> result = new CompletableFuture<>();

    /** The last valid answer of each shard, by its id. */
    private final Map<String, Answer> answers = new HashMap<>();

    /** Why a shard's last answer was not valid, by its id. */
    private final Map<String, String> problems = new HashMap<>();

    /** The topology of the running round. */
    private ClusterView view;

    private int awaited;
    private String reply = "+OK";

    /** Whether all shards have run the command. Some may still have to learn the highest number. */
    private boolean hasRun;

    /** @param loop the number of the event loop that the command comes from */
    Broadcast(ServerState server, ShardLinks links, int loop, int db, byte[] command) {
        this.server = server;
        this.links = links;
        this.db = db;
        this.command = command;
        this.endNs = server.nanoTime() + WAIT_NS;
        this.view = currentView();
        this.carrier = ShardLinks.carrierOf(loop, view);
    }

    /** Returns the shards' reply when all have run the command, and otherwise an error. */
    CompletableFuture<String> result() {
        return result;
    }

    private ClusterView currentView() {
        return Objects.requireNonNull(server.cluster()).view();
    }

    /** Sends the command to the shards that have not run it under the current topology. */
    synchronized void beginRound() {
        if (result.isDone()) {
            return;
        }
        view = currentView();
        awaited = 1; // no answer ends the round before all commands are sent
        for (Shard shard : view.shards()) {
            if (!hasConfirmed(shard)) {
                awaited++;
                var _ = links.to(view, shard, db, carrier)
                        .send(command)
                        .whenComplete((answer, failure) -> answered(shard, answer, failure));
            }
        }
        countDown();
    }

    private boolean hasConfirmed(Shard shard) {
        Answer answer = answers.get(shard.id());
        return answer != null && answer.epoch() == view.epoch();
    }

    private synchronized void answered(Shard shard, @Nullable Answer answer, @Nullable Throwable failure) {
        if (answer == null) {
            problems.put(
                    shard.id(), String.valueOf(Objects.requireNonNull(failure).getMessage()));
        } else if (answer.epoch() != view.epoch()) {
            problems.put(shard.id(), "it does not know yet who has which slots, or knows more");
        } else {
            problems.remove(shard.id());
            answers.put(shard.id(), answer);
            reply = larger(reply, answer.line());
        }
        countDown();
    }

    /**
     * Returns the larger of two numbers. A shard that runs a command for the second time finds nothing to do and
     * returns 0.
     */
    private static String larger(String one, String other) {
        boolean counts = one.startsWith(":") && other.startsWith(":");
        return counts && Long.parseLong(one.substring(1)) > Long.parseLong(other.substring(1)) ? one : other;
    }

    private synchronized void countDown() {
        if (--awaited > 0 || result.isDone()) {
            return;
        }
        if (hasRun) {
            finish();
        } else if (!view.shards().isEmpty()
                && lacking().isEmpty()
                && currentView().epoch() == view.epoch()) {
            hasRun = true;
            tellHighest();
        } else if (isOverdue() || links.isClosed()) {
            finish();
        } else {
            AFTER_PAUSE.execute(this::beginRound);
        }
    }

    private List<Shard> lacking() {
        List<Shard> lacking = new ArrayList<>();
        for (Shard shard : view.shards()) {
            if (!hasConfirmed(shard)) {
                lacking.add(shard);
            }
        }
        return lacking;
    }

    /**
     * Tells the highest number of an invalidation to the primaries that have a lower one. One that does not answer has
     * run the command nevertheless, so the client gets no error.
     */
    private void tellHighest() {
        long highest = -1;
        for (Answer answer : answers.values()) {
            highest = Math.max(highest, answer.number());
        }
        awaited = 1;
        for (Shard shard : view.shards()) {
            long number = Objects.requireNonNull(answers.get(shard.id())).number();
            if (number >= 0 && number < highest) {
                awaited++;
                var _ = links.to(view, shard, 0, carrier)
                        .send(ShardLink.saw(highest))
                        .whenComplete((_, _) -> countDown());
            }
        }
        countDown();
    }

    boolean isOverdue() {
        return server.nanoTime() - endNs >= 0;
    }

    /** Completes the result with what is known by now. Later answers change nothing. */
    synchronized void finish() {
        result.complete(hasRun ? reply : error());
    }

    private String error() {
        List<Shard> lacking = lacking();
        if (lacking.isEmpty()) {
            return Errors.CLUSTER_DOWN.text();
        }
        Shard first = lacking.getFirst();
        String address = first.primary().host() + ":" + first.primary().port();
        String problem = problems.getOrDefault(first.id(), "no answer");
        return Errors.partial(lacking.size(), view.shards().size(), first.id() + " (" + address + ": " + problem + ")");
    }
}
