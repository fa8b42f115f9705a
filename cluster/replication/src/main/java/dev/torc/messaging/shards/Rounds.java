package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.messaging.shards.ShardLink.Answer;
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
 * One command on its way to the shards' primaries, including this server. It has no thread: each answer moves it on.
 * Thread-safe: the methods that subclasses implement are called with this object's monitor.
 *
 * <p>Meanwhile slots may move and shards may fail over. A key could move from a shard that has not run the command yet
 * to one that already has, or the other way. So all shards must run the command under the same version of the topology,
 * which is also this server's. Until that is so, the command is sent again, in rounds.
 */
abstract class Rounds {
    private final ServerState server;
    private final ShardLinks links;
    private final long endNs;
    private final Executor afterPause;

    /** The last valid answer of each shard, by its id. */
    private final Map<String, Answer> answers = new HashMap<>();

    /** Why a shard's last answer was not valid, by its id. */
    private final Map<String, String> problems = new HashMap<>();

    /** The topology of the running round. */
    private ClusterView view;

    private int awaited;

    /**
     * @param waitMs how long the command is repeated
     * @param pauseMs the time between two rounds
     */
    Rounds(ServerState server, ShardLinks links, long waitMs, long pauseMs) {
        this.server = server;
        this.links = links;
        this.endNs = server.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        this.afterPause = CompletableFuture.delayedExecutor(pauseMs, TimeUnit.MILLISECONDS);
        this.view = currentView();
    }

    /** Returns the shards of {@link #view} that must answer. */
    abstract List<Shard> asked();

    /** Sends the command to a shard of {@link #view}. */
    abstract CompletableFuture<Answer> send(Shard shard);

    /** Called when all {@link #asked} shards have answered. Returns false if there must be another round. */
    abstract boolean conclude();

    abstract boolean isDone();

    /** Ends the command with what is known by now. Later answers change nothing. Any thread may call it. */
    abstract void finish();

    final ClusterView view() {
        return view;
    }

    final ClusterView currentView() {
        return Objects.requireNonNull(server.cluster()).view();
    }

    final boolean isOverdue() {
        return server.nanoTime() - endNs >= 0;
    }

    /** Sends the command to the shards that have not run it under the current topology. */
    final synchronized void beginRound() {
        if (isDone()) {
            return;
        }
        view = currentView();
        awaited = 1; // no answer ends the round before all commands are sent
        for (Shard shard : lacking()) {
            awaited++;
            var _ = send(shard).whenComplete((answer, failure) -> answered(shard, answer, failure));
        }
        countDown();
    }

    private synchronized void answered(Shard shard, @Nullable Answer answer, @Nullable Throwable failure) {
        if (answer == null) {
            refused(shard, String.valueOf(Objects.requireNonNull(failure).getMessage()));
        } else if (answer.epoch() != view.epoch()) {
            refused(shard, "it does not know yet who has which slots, or knows more");
        } else {
            confirmed(shard, answer);
        }
        countDown();
    }

    /** Notes why a shard's answer does not count. */
    void refused(Shard shard, String problem) {
        problems.put(shard.id(), problem);
    }

    /** Notes a shard's answer under the round's topology. */
    void confirmed(Shard shard, Answer answer) {
        problems.remove(shard.id());
        answers.put(shard.id(), answer);
    }

    private void countDown() {
        if (--awaited > 0 || isDone() || lacking().isEmpty() && conclude()) {
            return;
        }
        if (isOverdue() || links.isClosed()) {
            finish();
        } else {
            afterPause.execute(this::beginRound);
        }
    }

    /** Returns the last valid answer of each shard, by its id. It may be of an earlier topology. */
    final Map<String, Answer> answers() {
        return answers;
    }

    /** Returns the shards that have yet to answer under the round's topology. */
    final List<Shard> lacking() {
        List<Shard> lacking = new ArrayList<>();
        for (Shard shard : asked()) {
            Answer answer = answers.get(shard.id());
            if (answer == null || answer.epoch() != view.epoch()) {
                lacking.add(shard);
            }
        }
        return lacking;
    }

    /** Returns a lacking shard's id, its primary's address and its problem. */
    final String describe(Shard shard) {
        String address = shard.primary().host() + ":" + shard.primary().port();
        return shard.id() + " (" + address + ": " + problems.getOrDefault(shard.id(), "no answer") + ")";
    }
}
