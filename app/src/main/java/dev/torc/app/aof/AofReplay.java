package dev.torc.app.aof;

import dev.torc.commands.call.ServerState;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.text.Plural;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;

/** Sends an AOF's commands to the private server in pipelines, and checks every reply. */
final class AofReplay {
    /** A pipeline fits into the socket's buffer, so sending it never waits for large replies to be read. */
    private static final int PIPELINE_BYTES = 32 << 10;

    private final RespClient client;
    private final OutputStream out;
    private final ReplayClock clock;
    private final long nowMs;
    private final ServerState server;
    private final Queue<AofCommand> unanswered = new ArrayDeque<>();
    private long skipped;
    private String firstSkipped = "";
    private boolean hasIndexes;
    private boolean hasIdempotentIds;

    /** @param out the buffered stream that the client writes to */
    AofReplay(RespClient client, OutputStream out, ReplayClock clock, long nowMs, ServerState server) {
        this.client = client;
        this.out = out;
        this.clock = clock;
        this.nowMs = nowMs;
        this.server = server;
    }

    /** Executes a file's commands from the reader's offset to {@code end}, which is outside any transaction. */
    void run(AofReader file, long end) throws IOException {
        client.call("SELECT", "0");
        while (file.offset() < end) {
            if (file.next() instanceof AofCommand command) {
                execute(file, command);
            }
        }
        checkReplies(file);
    }

    private void execute(AofReader file, AofCommand command) throws IOException {
        String name = command.name();
        if (name.equals("MULTI") || name.equals("EXEC")) {
            return; // there is no other client, and a transaction may exceed the server's buffers
        }
        hasIdempotentIds |= command.hasIdempotentId();
        if (name.startsWith("FT.") || name.startsWith("_FT.")) {
            hasIndexes = true;
        } else if (command.readsClock()) {
            checkReplies(file);
            clock.set(latestTimeMs(command));
            send(file, command);
            checkReplies(file);
            clock.rewind();
        } else {
            send(file, command);
        }
    }

    /** Returns the latest time at which a command can have run, which is before any of its keys expired. */
    private long latestTimeMs(AofCommand command) throws IOException {
        long latestMs = nowMs;
        for (byte[] key : command.keys()) {
            client.send("PEXPIRETIME".getBytes(StandardCharsets.US_ASCII), key);
            long expiryMs = client.receive().orThrow().integer();
            latestMs = expiryMs < 0 ? latestMs : Math.min(latestMs, expiryMs - 1);
        }
        return latestMs;
    }

    private void send(AofReader file, AofCommand command) throws IOException {
        if (unanswered.peek() instanceof AofCommand first && command.end() - first.start() > PIPELINE_BYTES) {
            checkReplies(file);
        }
        List<byte[]> head = command.executableHead();
        endLine("*" + (head.size() + command.tailWords()));
        for (byte[] word : head) {
            endLine("$" + word.length);
            out.write(word);
            endLine("");
        }
        file.copy(command.tailStart(), command.end(), out);
        unanswered.add(command);
    }

    private void endLine(String text) throws IOException {
        out.write((text + "\r\n").getBytes(StandardCharsets.US_ASCII));
    }

    private void checkReplies(AofReader file) throws IOException {
        while (unanswered.poll() instanceof AofCommand command) {
            RespValue reply = client.receive();
            if (reply.isError()) {
                failed(command, reply.text(), file.path());
            }
        }
        // While expiry is suspended, the server lets writes exceed its limit.
        if (server.keyspace().memory().isShortOf(0)) {
            throw new IOException("the data does not fit in memory at offset " + file.offset() + " of " + file.path()
                    + ". Raise --memory");
        }
    }

    private void failed(AofCommand command, String error, Path file) throws IOException {
        // The arguments that Redis's error quotes are application data.
        String problem = command.name() + " at offset " + command.start() + " of " + file + " failed ("
                + error.split(", with args", 2)[0] + ")";
        if (error.startsWith("OOM")) {
            throw new IOException(problem + ". Raise --memory");
        }
        if (command.name().equals("SELECT")) {
            throw new IOException(
                    problem + ". Set --node 'databases N' and --node 'cluster-databases N' on all machines");
        }
        if (!server.settings().persistence.loadPartly.isOn()) {
            throw new IOException(problem + ". --node 'snapshot-skip-unsupported yes' skips such commands");
        }
        if (skipped++ == 0) {
            firstSkipped = problem;
        }
    }

    void reportSkipped(Consumer<String> warnings) {
        if (skipped > 0) {
            warnings.accept("Skipped " + Plural.of(skipped, "command") + ". The first: " + firstSkipped + ".");
        }
        if (hasIdempotentIds) {
            warnings.accept(
                    "Stream entries since the last AOF rewrite lose their idempotent IDs, so a retried XADD adds a duplicate.");
        }
        if (hasIndexes) {
            warnings.accept("Skipped the commands for Redis's search indexes. FT.CREATE builds an index again.");
        }
    }
}
