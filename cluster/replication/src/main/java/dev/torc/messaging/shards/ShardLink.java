package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.links.LineConnection;
import dev.torc.links.Login;
import dev.torc.links.LoopConnector;
import dev.torc.transport.Connection;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one database of a shard's primary, for commands with replies of one line or one string. It is opened
 * when it is needed, and an event loop serves it. Commands that have gathered meanwhile are sent together.
 *
 * <p>Thread-safe. Answers are completed outside this object's monitor, so their callbacks may send again.
 */
final class ShardLink implements LineConnection.User {
    private static final byte[] ALONE = Login.command(List.of("TORC", "ALONE"));
    private static final byte[] LAST_NUMBER = saw(0);
    private static final int WAITING_MAX = 10_000;
    private static final int TOGETHER_MAX = 100;

    /**
     * A primary's reply.
     *
     * @param epoch version of the topology that was valid there during the whole command
     * @param line the reply, which is not an error
     * @param number the primary's last invalidation of tags after the command; -1 if it is an earlier version
     */
    record Answer(long epoch, String line, long number) {}

    /** Takes the reply of a command that may work for a while, and returns a string. */
    interface Receiver {
        /** Returns how long the command may work. */
        long workMs();

        /** Returns an array of a length for the string, or null to skip it. The answer says when it is filled. */
        byte @Nullable [] roomFor(int length);
    }

    private record Sent(byte[] command, @Nullable Receiver receiver, CompletableFuture<Answer> answer) {}

    private final LoopConnector connector;
    private final ServerState server;
    private final LoopConnector.Address address;
    private final int db;
    private final int loop;
    private final Queue<Sent> waiting = new ArrayDeque<>();

    /** The commands whose replies the connection awaits. */
    private List<Sent> underWay = List.of();

    private boolean isConnecting;
    private @Nullable LineConnection connection;

    /** Why the link is closed for good, or null. */
    private @Nullable IOException closed;

    ShardLink(LoopConnector connector, ServerState server, LoopConnector.Address address, int db, int loop) {
        this.connector = connector;
        this.server = server;
        this.address = address;
        this.db = db;
        this.loop = loop;
    }

    /**
     * Sends a command in RESP to the primary. Never waits.
     *
     * @return the answer, which an event loop completes; it fails if the topology has changed meanwhile, or with the
     *     primary's error
     */
    CompletableFuture<Answer> send(byte[] command) {
        return send(command, null);
    }

    /** @param receiver null if the reply is a line. Otherwise the link must have no other command until the answer */
    synchronized CompletableFuture<Answer> send(byte[] command, @Nullable Receiver receiver) {
        if (closed != null) {
            return CompletableFuture.failedFuture(closed);
        }
        if (waiting.size() == WAITING_MAX) {
            return CompletableFuture.failedFuture(new IOException(WAITING_MAX + " commands wait for it"));
        }
        Sent sent = new Sent(command, receiver, new CompletableFuture<>());
        waiting.add(sent);
        if (connection == null && !isConnecting) {
            isConnecting = true;
            connector.connect(address, loop, this::opened, this::fail);
        } else if (connection != null && waiting.size() == 1 && underWay.isEmpty()) {
            connection.wake();
        }
        return sent.answer;
    }

    /** Returns the command that tells a primary the number of an invalidation. */
    static byte[] saw(long number) {
        return Login.command(List.of("TORC", "SAW", Long.toString(number)));
    }

    private synchronized LineConnection opened(Connection to) {
        LineConnection open = new LineConnection(to, this);
        connection = open;
        isConnecting = false;
        if (closed == null) {
            Login.authenticate(open, server, () -> select(open));
        } else {
            open.end(closed);
        }
        return open;
    }

    private void select(LineConnection open) {
        if (db != 0) {
            open.ask(List.of(Login.command(List.of("SELECT", Integer.toString(db)))), replies -> {
                if (!replies.getFirst().startsWith("+")) {
                    throw new IOException(replies.getFirst().substring(1));
                }
            });
        }
    }

    @Override
    public synchronized void mayAsk(LineConnection open) {
        if (waiting.isEmpty()) {
            return;
        }
        List<Sent> together = new ArrayList<>();
        List<byte[]> commands = new ArrayList<>();
        commands.add(ALONE);
        while (together.size() < TOGETHER_MAX && !waiting.isEmpty()) {
            together.add(waiting.remove());
            commands.add(together.getLast().command);
        }
        commands.add(ALONE);
        commands.add(LAST_NUMBER);
        underWay = together;
        Receiver receiver = together.getFirst().receiver;
        open.ask(commands, receiver == null ? 0 : receiver.workMs(), replies -> answer(together, replies));
    }

    @Override
    public byte @Nullable [] roomFor(int length) throws IOException {
        Receiver receiver = receiver();
        return receiver == null ? LineConnection.User.super.roomFor(length) : receiver.roomFor(length);
    }

    private synchronized @Nullable Receiver receiver() {
        return underWay.isEmpty() ? null : underWay.getFirst().receiver;
    }

    /** @param replies those of the commands, between two versions of the topology, and then the last number */
    private void answer(List<Sent> together, List<String> replies) {
        String before = replies.getFirst();
        String after = replies.get(together.size() + 1);
        String last = replies.getLast();
        long number = last.startsWith(":") ? Long.parseLong(last.substring(1)) : -1;
        for (int i = 0; i < together.size(); i++) {
            CompletableFuture<Answer> answer = together.get(i).answer;
            String line = replies.get(1 + i);
            String wrong = !before.startsWith(":") ? before : line.startsWith("-") ? line : "";
            if (!wrong.isEmpty()) {
                answer.completeExceptionally(new IOException(wrong.substring(1)));
            } else if (!before.equals(after)) {
                answer.completeExceptionally(new IOException("slots or roles have just changed"));
            } else {
                answer.complete(new Answer(Long.parseLong(before.substring(1)), line, number));
            }
        }
        synchronized (this) {
            underWay = List.of();
        }
    }

    @Override
    public void ended(LineConnection open, IOException why) {
        synchronized (this) {
            if (!open.equals(connection)) {
                return; // its commands have failed already
            }
        }
        fail(why);
    }

    /** Forgets the connection, and fails all open commands. The next command opens another. */
    private void fail(Exception why) {
        List<Sent> open;
        synchronized (this) {
            connection = null;
            isConnecting = false;
            open = new ArrayList<>(underWay);
            open.addAll(waiting);
            underWay = List.of();
            waiting.clear();
        }
        open.forEach(sent -> sent.answer.completeExceptionally(why));
    }

    /** Fails all open and later commands. */
    void close(IOException why) {
        synchronized (this) {
            closed = why;
            if (connection != null) {
                connection.end(why);
            }
        }
        fail(why);
    }
}
