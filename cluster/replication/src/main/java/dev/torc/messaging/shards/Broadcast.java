package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.links.Login;
import dev.torc.messaging.shards.ShardLink.Answer;
import dev.torc.protocol.reply.Errors;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * One command that all shards' primaries must run, such as an invalidation.
 *
 * <p>Each shard gives an invalidation of tags its own number, and passes it on to the targets of its slot moves and to
 * other regions. So all shards learn the highest number before the client gets its answer. Whatever the client writes
 * afterwards outlives all these numbers, wherever it meets them.
 *
 * <p>Telling the highest number may take a second round trip. One number chosen beforehand would miss an old value
 * whose number TAG has raised meanwhile.
 */
final class Broadcast extends Rounds {
    /** How long a command is repeated. Most failovers take less. */
    private static final long WAIT_MS = 5_000;

    private static final long PAUSE_MS = 50;

    private static final byte[] PING = Login.command(List.of("PING"));

    private final ShardLinks links;
    private final long ranHereUnder;
    private final int db;
    private final int carrier;
    private final byte[] command;
    private final CompletableFuture<AllShards.Result> result = new CompletableFuture<>();

    private AllShards.Result reply = new AllShards.Done();

    /** Whether all shards have run the command. Some may still have to learn the highest number. */
    private boolean hasRun;

    /**
     * @param loop the number of the event loop that the command comes from
     * @param ranHereUnder the version of the topology under which this shard has run it, or {@link AllShards#NOT_RUN}
     */
    Broadcast(ServerState server, ShardLinks links, int loop, int db, byte[] command, long ranHereUnder) {
        super(server, links, WAIT_MS, PAUSE_MS);
        this.links = links;
        this.ranHereUnder = ranHereUnder;
        this.db = db;
        this.command = command;
        this.carrier = ShardLinks.carrierOf(loop, view());
    }

    /** Returns the shards' reply when all have run the command, and otherwise an error. */
    CompletableFuture<AllShards.Result> result() {
        return result;
    }

    @Override
    List<Shard> asked() {
        return view().shards();
    }

    @Override
    CompletableFuture<Answer> send(Shard shard) {
        // A shard that has run the command is still asked for its number.
        boolean hasRunThere = view().epoch() == ranHereUnder && shard.equals(view().myShard());
        return links.to(view(), shard, db, carrier).send(hasRunThere ? PING : command);
    }

    @Override
    void confirmed(Shard shard, Answer answer) {
        super.confirmed(shard, answer);
        if (answer.line().startsWith(":")) {
            // The largest number wins, because a shard that runs a command twice finds nothing to do and returns 0.
            long before = reply instanceof AllShards.Counted(long count) ? count : Long.MIN_VALUE;
            reply = new AllShards.Counted(
                    Math.max(before, Long.parseLong(answer.line().substring(1))));
        }
    }

    @Override
    boolean conclude() {
        hasRun = !asked().isEmpty() && currentView().epoch() == view().epoch();
        if (hasRun) {
            tellHighest();
        }
        return hasRun;
    }

    /**
     * Tells the highest number of an invalidation to the primaries that have a lower one. One that does not answer has
     * run the command nevertheless, so the client gets no error.
     */
    private void tellHighest() {
        long highest = -1;
        for (Answer answer : answers().values()) {
            highest = Math.max(highest, answer.number());
        }
        List<CompletableFuture<Answer>> told = new ArrayList<>();
        for (Shard shard : asked()) {
            long number = Objects.requireNonNull(answers().get(shard.id())).number();
            if (number >= 0 && number < highest) {
                told.add(links.to(view(), shard, 0, carrier).send(ShardLink.saw(highest)));
            }
        }
        var _ = CompletableFuture.allOf(told.toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> finish());
    }

    @Override
    boolean isDone() {
        return result.isDone();
    }

    @Override
    synchronized void finish() {
        result.complete(hasRun ? reply : new AllShards.Failed(error()));
    }

    private String error() {
        List<Shard> lacking = lacking();
        return lacking.isEmpty()
                ? Errors.CLUSTER_DOWN.text()
                : Errors.partial(lacking.size(), asked().size(), describe(lacking.getFirst()));
    }
}
