package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Push;
import dev.torc.transport.Connection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes what others send to a session's client: messages, invalidations and lines of MONITOR. Any thread may post; the
 * session's loop writes.
 *
 * <p>A command that has waited is answered before the client hears what that command has changed. So messages wait here
 * while such a reply is due.
 */
final class PushWriter {
    /** Beyond this, uncommitted messages wait in the output, where its limits apply. */
    private static final long FENCED_BYTES_MAX = 256 << 10;

    private record Fenced(List<Push> messages, CompletableFuture<?> passed) {}

    private final Session session;
    private final Connection connection;
    private final Client client;
    private final Output output;

    /** Messages that came while the reply of a command that has waited was due. */
    private List<Push> behindReply = List.of();

    /** The messages that wait for a {@link CommitFence}, oldest first; null if there are none. */
    private @Nullable ArrayDeque<Fenced> fenced;

    private long fencedBytes;

    PushWriter(Session session, Connection connection) {
        this.session = session;
        this.connection = connection;
        this.client = session.client;
        this.output = session.output;
    }

    void post(byte[] bytes) {
        post(() -> output.write(bytes, 0, bytes.length), bytes.length);
    }

    void post(Push message) {
        post(() -> writeWhenCommitted(message), message.length());
    }

    private void writeWhenCommitted(Push message) {
        if (fenced == null && !session.context.fence.isNeeded()) {
            write(message);
            return;
        }
        ArrayDeque<Fenced> queue = fenced == null ? new ArrayDeque<>() : fenced;
        fenced = queue;
        CompletableFuture<?> passed = session.context.fence.pass();
        if (queue.isEmpty() || !queue.getLast().passed.equals(passed)) {
            queue.add(new Fenced(new ArrayList<>(), passed));
            var _ = passed.thenRun(this::writeCommitted);
        }
        queue.getLast().messages.add(message);
        fencedBytes += message.length();
        if (fencedBytes > FENCED_BYTES_MAX) {
            holdInOutput();
        }
    }

    private void writeCommitted() {
        if (!session.broken) {
            unfence(false);
            session.checkOutputLimit();
            connection.wake();
        }
    }

    /** Writes the uncommitted messages and holds the whole output instead, so that no reply overtakes them. */
    void holdInOutput() {
        if (fenced != null) {
            session.holdOutputUntil(fenced.getLast().passed);
            unfence(true);
        }
    }

    private void unfence(boolean all) {
        while (fenced instanceof ArrayDeque<Fenced> queue
                && (all || queue.getFirst().passed.isDone())) {
            for (Push message : queue.remove().messages) {
                fencedBytes -= message.length();
                write(message);
            }
            fenced = queue.isEmpty() ? null : queue;
        }
    }

    boolean hasUncommitted() {
        return fenced != null;
    }

    /** Writes to the output outside of a command, on the loop. */
    private void post(Runnable writing, long bytes) {
        session.context.mailbox.post(
                new Mailbox.Letter() {
                    @Override
                    public void deliver() {
                        if (!session.broken) {
                            writing.run();
                            session.checkOutputLimit();
                            connection.wake();
                        }
                    }

                    @Override
                    public void refuse() {
                        session.breakOff("its loop is too far behind with what others send to it");
                    }
                },
                bytes);
    }

    private void write(Push message) {
        boolean first = behindReply.isEmpty();
        if (first && !isReplyDue()) {
            message.writeTo(output, client.protocol());
            return;
        }
        if (first) {
            behindReply = new ArrayList<>();
        }
        behindReply.add(message);
        if (first) {
            lookAgain();
        }
    }

    /** Writes what waits for a reply, unless that is still due: then it is looked at again, or behind the reply. */
    void writeBehindReply() {
        if (behindReply.isEmpty()) {
            return;
        }
        if (isReplyDue()) {
            if (!client.isUnblocked()) {
                lookAgain();
            }
            return;
        }
        behindReply.forEach(message -> message.writeTo(output, client.protocol()));
        behindReply = List.of();
    }

    /**
     * Whether a command that has waited has yet to be answered. Another thread may be serving it: a command is served
     * first and unblocked then, so both are asked in this order.
     */
    private boolean isReplyDue() {
        return client.isServed() || client.isUnblocked();
    }

    private void lookAgain() {
        session.onLoop(() -> {
            if (!session.broken) {
                writeBehindReply();
                connection.wake();
            }
        });
    }
}
