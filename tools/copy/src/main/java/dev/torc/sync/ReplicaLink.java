package dev.torc.sync;

import dev.torc.nodes.NoFeedException;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.nodes.Work;
import dev.torc.topology.Node;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A link on which a Redis server treats this process as a replica (PSYNC). One thread receives data as fast as the
 * source sends it. Another one reports the applied offset every second.
 */
final class ReplicaLink implements AutoCloseable {
    /** A source is lost if it is silent for this long. It pings its replicas every ten seconds. */
    static final int SILENCE_MS = 60_000;

    private static final int BUFFER = 256 << 10;
    private static final int MARK_BYTES = 40;
    private static final Pattern FULL = Pattern.compile("\\+FULLRESYNC (\\S+) ([0-9]{1,18})");
    private static final Pattern GOES_ON = Pattern.compile("\\+CONTINUE(?: (\\S+))?\\s*");
    private static final String ENDS_WITH = "$EOF:";

    private final NodeClient client;
    private final Position start;
    private final boolean isFull;
    private final Spool snapshot;
    private final Spool commands;
    private volatile long received;
    private volatile long applied;
    private volatile boolean isClosed;

    /**
     * @param since position to continue from, if the source still has it; {@link Position#NONE} asks for a new snapshot
     */
    ReplicaLink(NodeAccess access, Node source, Position since, Path directory, long spoolMax) throws IOException {
        snapshot = new Spool(directory, spoolMax);
        commands = new Spool(directory, spoolMax);
        client = access.connect(source, SILENCE_MS);
        try {
            String line = ask(since);
            Matcher full = FULL.matcher(line);
            Matcher goesOn = GOES_ON.matcher(line);
            isFull = full.matches();
            if (isFull) {
                start = new Position(full.group(1), Long.parseLong(full.group(2)), 0);
            } else if (goesOn.matches()) {
                String history = goesOn.group(1) == null ? since.history() : goesOn.group(1);
                start = new Position(history, since.offset(), since.database());
            } else {
                throw new IOException(client.address() + ": '" + line + "' (expected: FULLRESYNC or CONTINUE)");
            }
        } catch (IOException | RuntimeException e) {
            client.close();
            throw e;
        }
        received = start.offset();
        applied = start.offset();
        Thread.ofPlatform().daemon().name("sync-receive").start(this::receive);
    }

    private String ask(Position since) throws IOException {
        try {
            client.call("REPLCONF", "capa", "eof", "capa", "psync2");
            // Valkey sends hashes whose fields expire only to replicas of this version. Redis answers with an error.
            client.attempt("REPLCONF", "version", "9.0.0");
            boolean isNew = since.equals(Position.NONE);
            client.send(NodeClient.words("PSYNC", isNew ? "?" : since.history(), isNew ? -1 : since.offset() + 1));
            return client.line();
        } catch (RefusedException e) {
            throw e.isForTheMoment() ? e : new NoFeedException(client.address(), e);
        }
    }

    /** Returns whether the source sends a snapshot first. */
    boolean isFull() {
        return isFull;
    }

    /** Returns the position at which the commands start. */
    Position start() {
        return start;
    }

    Spool snapshot() {
        return snapshot;
    }

    Spool commands() {
        return commands;
    }

    /** Returns the offset after the last command that has arrived. */
    long received() {
        return received;
    }

    /** Notes the offset up to which the target has everything. The source gets it within a second. */
    void applied(long offset) {
        applied = offset;
    }

    private void receive() {
        try {
            if (isFull) {
                receiveSnapshot();
            }
            snapshot.complete(null);
            Thread.ofPlatform().daemon().name("sync-report").start(this::report);
            byte[] buffer = new byte[BUFFER];
            for (long total = received; ; received = total) {
                int count = read(buffer, 0, BUFFER);
                commands.write(buffer, 0, count);
                total += count;
            }
        } catch (IOException | RuntimeException e) {
            IOException why = e instanceof IOException io ? io : new IOException(e);
            snapshot.complete(why);
            commands.complete(why);
        }
    }

    private int read(byte[] buffer, int offset, int length) throws IOException {
        int count = client.input().read(buffer, offset, length);
        if (count < 0) {
            throw new EOFException(client.address() + ": it closed the connection");
        }
        return count;
    }

    private void receiveSnapshot() throws IOException {
        String line = client.line();
        if (line.startsWith(ENDS_WITH)) {
            receiveUpTo(line.substring(ENDS_WITH.length()).getBytes(StandardCharsets.US_ASCII));
            return;
        }
        byte[] buffer = new byte[BUFFER];
        for (long left = Long.parseLong(line.substring(1)); left > 0; ) {
            int count = read(buffer, 0, (int) Math.min(left, BUFFER));
            snapshot.write(buffer, 0, count);
            left -= count;
        }
    }

    /** Receives data up to a mark. After the mark, the source sends nothing until it gets the first report. */
    private void receiveUpTo(byte[] mark) throws IOException {
        if (mark.length != MARK_BYTES) {
            throw new IOException(client.address() + ": a snapshot's mark of " + mark.length + " bytes (expected: 40)");
        }
        byte[] buffer = new byte[BUFFER + MARK_BYTES];
        int held = 0;
        while (true) {
            held += read(buffer, held, BUFFER);
            int free = Math.max(0, held - MARK_BYTES);
            snapshot.write(buffer, 0, free);
            System.arraycopy(buffer, free, buffer, 0, held - free);
            held -= free;
            if (held == MARK_BYTES && Arrays.equals(buffer, 0, MARK_BYTES, mark, 0, MARK_BYTES)) {
                return;
            }
        }
    }

    private void report() {
        try {
            while (!isClosed) {
                client.send(NodeClient.words("REPLCONF", "ACK", applied));
                client.flush();
                Work.pause(1, TimeUnit.SECONDS);
            }
        } catch (IOException e) {
            // The receiving thread also finds the connection broken, and reports that.
        }
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        client.close();
        snapshot.close();
        commands.close();
    }
}
