package dev.torc.messaging.shards;

import dev.torc.commands.call.ServerState;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one database of a shard's primary, for commands with replies of one line. It is opened when it is
 * needed. Commands that have gathered meanwhile are sent together.
 */
final class ShardLink implements AutoCloseable {
    private static final byte[] ALONE = Login.command(List.of("TORC", "ALONE"));
    private static final byte[] LAST_NUMBER = saw(0);
    private static final int REPLY_MS = 5_000;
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

    private record Sent(byte[] command, CompletableFuture<Answer> answer) {}

    private final Connector connector;
    private final ServerState server;
    private final String host;
    private final int port;
    private final int db;
    private final BlockingQueue<Sent> waiting = new LinkedBlockingQueue<>(WAITING_MAX);
    private final Thread thread;
    private @Nullable Socket socket;
    private @Nullable InputStream in;

    ShardLink(Connector connector, ServerState server, String host, int port, int db) {
        this.connector = connector;
        this.server = server;
        this.host = host;
        this.port = port;
        this.db = db;
        this.thread = Thread.ofVirtual().name("torc-shard-" + host + ":" + port).start(this::run);
    }

    /**
     * Sends a command in RESP to the primary.
     *
     * @return the answer; it fails if the topology has changed meanwhile, or with the primary's error
     */
    CompletableFuture<Answer> send(byte[] command) {
        Sent sent = new Sent(command, new CompletableFuture<>());
        if (!waiting.offer(sent)) {
            sent.answer.completeExceptionally(new IOException(WAITING_MAX + " commands wait for it"));
        }
        return sent.answer;
    }

    /** Returns the command that tells a primary the number of an invalidation. */
    static byte[] saw(long number) {
        return Login.command(List.of("TORC", "SAW", Long.toString(number)));
    }

    private void run() {
        List<Sent> together = new ArrayList<>();
        try {
            while (true) {
                together.add(waiting.take());
                waiting.drainTo(together, TOGETHER_MAX - 1);
                try {
                    exchange(together);
                } catch (IOException | RuntimeException e) {
                    disconnect();
                    together.forEach(sent -> sent.answer.completeExceptionally(e));
                }
                together.clear();
            }
        } catch (InterruptedException e) {
            disconnect();
            waiting.forEach(sent -> sent.answer.completeExceptionally(new IOException("it is no primary any more")));
        }
    }

    private void exchange(List<Sent> together) throws IOException {
        Socket open = socket;
        if (open == null) {
            open = connector.connect(host, port);
            socket = open;
            open.setTcpNoDelay(true);
            open.setSoTimeout(REPLY_MS);
            in = new BufferedInputStream(open.getInputStream());
            Login.authenticate(in, open.getOutputStream(), server);
            select(in, open.getOutputStream());
        }
        InputStream replies = Objects.requireNonNull(in);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(ALONE);
        together.forEach(sent -> all.writeBytes(sent.command));
        all.writeBytes(ALONE);
        all.writeBytes(LAST_NUMBER);
        OutputStream out = open.getOutputStream();
        out.write(all.toByteArray());
        String before = Login.line(replies);
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < together.size(); i++) {
            answers.add(Login.line(replies));
        }
        String after = Login.line(replies);
        String last = Login.line(replies);
        long number = last.startsWith(":") ? Long.parseLong(last.substring(1)) : -1;
        for (int i = 0; i < together.size(); i++) {
            String answer = answers.get(i);
            String wrong = !before.startsWith(":") ? before : answer.startsWith("-") ? answer : "";
            if (!wrong.isEmpty()) {
                together.get(i).answer.completeExceptionally(new IOException(wrong.substring(1)));
            } else if (!before.equals(after)) {
                together.get(i).answer.completeExceptionally(new IOException("slots or roles have just changed"));
            } else {
                together.get(i).answer.complete(new Answer(Long.parseLong(before.substring(1)), answer, number));
            }
        }
    }

    private void select(InputStream replies, OutputStream out) throws IOException {
        if (db != 0) {
            out.write(Login.command(List.of("SELECT", Integer.toString(db))));
            String reply = Login.line(replies);
            if (!reply.startsWith("+")) {
                throw new IOException(reply.substring(1));
            }
        }
    }

    private void disconnect() {
        Connector.close(socket);
        socket = null;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
