package dev.torc.server.session;

import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Mailbox;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Push;
import dev.torc.transport.Connection;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes what others send to a session's client: messages, invalidations and lines of MONITOR. Any thread may post; the
 * session's loop writes.
 *
 * <p>A command that has waited is answered before the client hears what that command has changed. So messages wait here
 * while such a reply is due.
 */
final class PushWriter {
    private final Session session;
    private final Connection connection;
    private final Client client;
    private final Output output;

    /** Messages that came while the reply of a command that has waited was due. */
    private List<Push> behindReply = List.of();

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
        post(() -> write(message), message.length());
    }

    private void append(Push message) {
        if (session.context.fence.isNeeded()) {
            session.held().addMessage(session.context.fence.pass());
        }
        message.writeTo(output, client.protocol());
    }

    /** Writes to the output outside of a command, on the loop. */
    private void post(Runnable writing, long bytes) {
        session.context.mailbox.post(
                new Mailbox.Letter() {
                    @Override
                    public void deliver() {
                        if (!session.broken) {
                            writing.run();
                            session.outputLimit.check();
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
            append(message);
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
        behindReply.forEach(this::append);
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
