package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.AllShards;
import dev.torc.commands.call.environment.AllShards.Gatherer;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.heap.SharedHeap;
import dev.torc.messaging.shards.ShardLink.Answer;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.hashing.Slots;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One question to all shards that have slots, such as a search: see {@link AllShards#gather}. Under one version of the
 * topology each slot has one shard. So the answers cover each key once, whichever version that is.
 */
final class ScatterGather extends Rounds {
    /** The time for the network and for further rounds, beyond that of the shards' work. */
    private static final long EXTRA_MS = 1_000;

    /** Slots are frozen for some milliseconds when they move. */
    private static final long PAUSE_MS = 20;

    private static final String NO_ROOM = "ERR the shards' results do not fit into this node's memory for them"
            + " (expected: a lower LIMIT, fewer fields by RETURN or LOAD, or fewer such searches at a time)";

    private final ShardLinks links;
    private final int loop;
    private final byte[] command;
    private final long workMs;
    private final Semaphore room;

    /** Completes with the error for the client, or with null if all shards have answered. */
    private final CompletableFuture<@Nullable String> outcome = new CompletableFuture<>();

    /** The string of each shard's latest reply, by its id. */
    private final Map<String, byte[]> strings = new HashMap<>();

    /** The commands that may still wait for a link, by the shard's id. */
    private final Map<String, CompletableFuture<Answer>> sent = new HashMap<>();

    /** How much of {@link #room} this has taken. */
    private int heldBytes;

    /** @param room has a permit for each byte that the questions of this node may still take */
    ScatterGather(ServerState server, ShardLinks links, int loop, byte[] command, long workMs, Semaphore room) {
        super(server, links, workMs + EXTRA_MS, PAUSE_MS);
        this.links = links;
        this.loop = loop;
        this.command = command;
        this.workMs = workMs;
        this.room = room;
    }

    /** @param ended runs once, before the gatherer is told */
    synchronized void begin(Gatherer gatherer, Runnable ended) {
        var _ = outcome.thenAccept(error -> {
            ended.run();
            List.copyOf(sent.values()).forEach(answer -> answer.cancel(false));
            if (error == null) {
                var _ = gatherer.answered(replies()).whenComplete((_, _) -> release());
            } else {
                release();
                gatherer.failed(error);
            }
        });
        if (hold(command.length)) {
            beginRound();
        }
    }

    private List<byte[]> replies() {
        return asked().stream()
                .map(shard -> Objects.requireNonNull(strings.get(shard.id())))
                .toList();
    }

    /** Takes room for some bytes. Without it, ends the question and returns false. */
    private boolean hold(int bytes) {
        if (!SharedHeap.PROCESS.hasRoom(bytes, heldBytes) || !room.tryAcquire(bytes)) {
            outcome.complete(NO_ROOM);
            return false;
        }
        heldBytes += bytes;
        return true;
    }

    /** Drops the strings too, because a link to a silent shard still refers to this object. */
    private synchronized void release() {
        strings.clear();
        room.release(heldBytes);
        heldBytes = 0;
    }

    @Override
    List<Shard> asked() {
        ClusterView view = view();
        return IntStream.range(0, view.shards().size())
                .filter(shard -> !view.slots(shard).isEmpty())
                .mapToObj(view.shards()::get)
                .toList();
    }

    @Override
    CompletableFuture<Answer> send(Shard shard) {
        byte[] outdated = strings.remove(shard.id());
        if (outdated != null) {
            heldBytes -= outdated.length;
            room.release(outdated.length);
        }
        CompletableFuture<Answer> answer =
                links.pool(view(), shard).send(command, new Inlet(shard.id()), loop, ShardLinks.poolSize(view()));
        sent.put(shard.id(), answer);
        return answer;
    }

    private final class Inlet implements ShardLink.Receiver {
        private final String shard;

        Inlet(String shard) {
            this.shard = shard;
        }

        @Override
        public long workMs() {
            return workMs;
        }

        @Override
        public byte @Nullable [] roomFor(int length) {
            synchronized (ScatterGather.this) {
                if (isDone() || strings.containsKey(shard) || !hold(length)) {
                    return null;
                }
                byte[] string = new byte[length];
                strings.put(shard, string);
                return string;
            }
        }
    }

    @Override
    void confirmed(Shard shard, Answer answer) {
        if (answer.line().startsWith("$") && strings.containsKey(shard.id())) {
            super.confirmed(shard, answer);
        } else {
            refused(shard, "its reply is not a string");
        }
    }

    @Override
    void refused(Shard shard, String problem) {
        super.refused(shard, problem);
        if (problem.startsWith(AllShards.FAILED)) {
            outcome.complete(problem.substring(AllShards.FAILED.length()) + " (on shard " + shard.id() + ")");
        }
    }

    @Override
    boolean conclude() {
        return view().assignedSlots() == Slots.COUNT && outcome.complete(null);
    }

    @Override
    boolean isDone() {
        return outcome.isDone();
    }

    /** The error begins like that of a key without a node, so clients and the proxy know that it may pass. */
    @Override
    synchronized void finish() {
        List<Shard> lacking = lacking();
        outcome.complete(
                lacking.isEmpty()
                        ? Errors.CLUSTER_DOWN.text()
                        : "CLUSTERDOWN " + lacking.size() + " of " + asked().size()
                                + " shards did not answer in time, among them " + describe(lacking.getFirst()));
    }
}
