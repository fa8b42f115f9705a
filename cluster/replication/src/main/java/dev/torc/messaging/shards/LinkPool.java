package dev.torc.messaging.shards;

import dev.torc.messaging.shards.ShardLink.Answer;
import dev.torc.messaging.shards.ShardLink.Receiver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The links to one primary for commands that may take long. A connection's commands run one after the other, so each
 * link has one at a time. If all are busy, commands wait in their order for the first that becomes free.
 *
 * <p>Thread-safe. Links are called, and answers completed, outside this object's monitor.
 */
final class LinkPool {
    private record Pooled(ShardLink link, int loop) {}

    private static final class Waiting {
        final byte[] command;
        final Receiver receiver;
        final CompletableFuture<Answer> answer = new CompletableFuture<>();

        Waiting(byte[] command, Receiver receiver) {
            this.command = command;
            this.receiver = receiver;
        }
    }

    private final IntFunction<ShardLink> opener;
    private final List<Pooled> all = new ArrayList<>();

    /** The last one was used last. It is taken first, so that the others close when they are not needed. */
    private final List<Pooled> idle = new ArrayList<>();

    private final SequencedSet<Waiting> waiting = new LinkedHashSet<>();
    private @Nullable IOException closed;

    /** @param opener makes a link that the event loop with a number serves */
    LinkPool(IntFunction<ShardLink> opener) {
        this.opener = opener;
    }

    /**
     * Sends a command like {@link ShardLink#send}. Cancelling the answer withdraws a command that still waits.
     *
     * @param loop the event loop whose links are preferred
     * @param size how many links there may be
     */
    CompletableFuture<Answer> send(byte[] command, Receiver receiver, int loop, int size) {
        Waiting next = new Waiting(command, receiver);
        Pooled free;
        synchronized (this) {
            if (closed != null) {
                return CompletableFuture.failedFuture(closed);
            }
            free = take(loop, size);
            if (free == null) {
                waiting.add(next);
            }
        }
        if (free == null) {
            var _ = next.answer.whenComplete((_, _) -> withdraw(next));
        } else {
            send(free, next);
        }
        return next.answer;
    }

    private @Nullable Pooled take(int loop, int size) {
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).loop == loop) {
                return idle.remove(i);
            }
        }
        if (all.size() < size) {
            all.add(new Pooled(opener.apply(loop), loop));
            return all.getLast();
        }
        return idle.isEmpty() ? null : idle.removeLast();
    }

    private synchronized void withdraw(Waiting command) {
        waiting.remove(command);
    }

    private void send(Pooled on, Waiting command) {
        var _ = on.link.send(command.command, command.receiver).whenComplete((answer, failure) -> {
            Waiting next = nextFor(on);
            if (next != null) {
                send(on, next);
            }
            if (failure == null) {
                command.answer.complete(answer);
            } else {
                command.answer.completeExceptionally(failure);
            }
        });
    }

    /** Returns the command that has waited longest for a link. If there is none, the link is idle. */
    private synchronized @Nullable Waiting nextFor(Pooled free) {
        if (waiting.isEmpty()) {
            idle.add(free);
            return null;
        }
        return waiting.removeFirst();
    }

    /** Fails all open and later commands. */
    void close(IOException why) {
        List<Waiting> unsent;
        List<Pooled> links;
        synchronized (this) {
            closed = why;
            unsent = List.copyOf(waiting);
            waiting.clear();
            links = List.copyOf(all);
        }
        unsent.forEach(command -> command.answer.completeExceptionally(why));
        links.forEach(each -> each.link.close(why));
    }
}
