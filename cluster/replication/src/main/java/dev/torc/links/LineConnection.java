package dev.torc.links;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * A connection on an event loop, for commands with replies of one line. It sends a batch of commands, collects their
 * replies, and then asks its user for the next batch. Only the loop uses it, unless a method says otherwise.
 */
public final class LineConnection implements ConnectionHandler {
    /** Decides what is sent. */
    public interface User {
        /** Called just before sending, while no replies are awaited. May call {@link #ask}. */
        void mayAsk(LineConnection connection);

        /** Called once, when the connection has closed. */
        void ended(LineConnection connection, IOException why);
    }

    /** Takes the replies of a batch, without their line ends. */
    public interface Replies {
        /** @throws IOException to end the connection */
        void accept(List<String> lines) throws IOException;
    }

    private static final int OUTPUT_BYTES = 16 << 10;
    private static final long CHECK_NS = 500_000_000;

    /** Checks without a byte after which a connection ends that awaits replies: five seconds. */
    private static final int SILENT_CHECKS = 10;

    /** The same for an unused connection: a minute. A firewall may forget it later, and tell nobody. */
    private static final int UNUSED_CHECKS = 120;

    private final Connection connection;
    private final User user;
    private final Runnable wake;
    private final NativeBuffer input = NativeBuffer.automatic(Login.LINE_MAX);
    private final NativeBuffer output = NativeBuffer.automatic(OUTPUT_BYTES);
    private int inputLength;
    private int outputStart;
    private int outputEnd;

    /** The commands that are not in {@link #output} yet, but for the first {@link #copied} bytes. */
    private final Queue<byte[]> unsent = new ArrayDeque<>();

    private int copied;
    private @Nullable Replies awaited;
    private int asked;
    private List<String> lines = List.of();
    private int quietChecks;

    /** Why the connection ends, or null while it is open. */
    private @Nullable IOException ending;

    public LineConnection(Connection connection, User user) {
        this.connection = connection;
        this.user = user;
        this.wake = connection::wake;
        connection.loop().schedule(this::check, CHECK_NS);
    }

    /** Sends commands in RESP. No other replies may be awaited. */
    public void ask(List<byte[]> commands, Replies then) {
        unsent.addAll(commands);
        asked = commands.size();
        lines = new ArrayList<>(asked);
        awaited = then;
        quietChecks = 0;
    }

    /** Has {@link User#mayAsk} called soon. Any thread may call this. */
    public void wake() {
        onLoop(wake);
    }

    /** Closes the connection. Any thread may call this. */
    public void end(IOException why) {
        onLoop(() -> {
            if (ending == null) {
                ending = why;
                connection.closeNow();
            }
        });
    }

    private void onLoop(Runnable task) {
        if (connection.loop().inLoop()) {
            task.run();
            return;
        }
        try {
            connection.loop().execute(task);
        } catch (RejectedExecutionException e) {
            // The loop has ended, and the connection with it.
        }
    }

    private void check() {
        if (++quietChecks > (awaited == null ? UNUSED_CHECKS : SILENT_CHECKS)) {
            end(new IOException("no answer"));
        } else if (ending == null) {
            connection.loop().schedule(this::check, CHECK_NS);
        }
    }

    // ---- input

    @Override
    public long readAddress() {
        return input.address() + inputLength;
    }

    @Override
    public int readCapacity() {
        return Login.LINE_MAX - inputLength;
    }

    @Override
    public void received(int bytes) {
        quietChecks = 0;
        long start = input.address();
        long end = start + inputLength + bytes;
        try {
            for (long at = end - bytes; at < end && ending == null; at++) {
                if (Memory.getByte(at) == '\n') {
                    line(Memory.toLatin1(start, (int) Math.max(0, at - start - 1)));
                    start = at + 1;
                }
            }
            if (end - start == Login.LINE_MAX) {
                throw new IOException(Login.NO_LINE);
            }
            inputLength = (int) (end - start);
            Memory.copy(start, input.address(), inputLength);
        } catch (IOException e) {
            end(e);
        }
    }

    private void line(String line) throws IOException {
        Replies then = awaited;
        if (then == null || line.isEmpty()) {
            throw new IOException(line.startsWith("-") ? line.substring(1) : Login.NO_LINE);
        }
        lines.add(line);
        if (lines.size() == asked) {
            awaited = null;
            then.accept(lines);
        }
    }

    @Override
    public boolean wantsRead() {
        return ending == null;
    }

    @Override
    public boolean wantsTurn() {
        return false;
    }

    @Override
    public void turn() {}

    // ---- output

    /** Asks the user at the last moment, so that the commands of a whole turn of the loop leave together. */
    @Override
    public int outputLength() {
        if (outputStart == outputEnd && ending == null) {
            if (awaited == null) {
                user.mayAsk(this);
            }
            fillOutput();
        }
        return outputEnd - outputStart;
    }

    private void fillOutput() {
        outputStart = 0;
        outputEnd = 0;
        for (byte[] next = unsent.peek(); next != null && outputEnd < OUTPUT_BYTES; next = unsent.peek()) {
            int bytes = Math.min(next.length - copied, OUTPUT_BYTES - outputEnd);
            Memory.copy(next, copied, output.address() + outputEnd, bytes);
            outputEnd += bytes;
            copied += bytes;
            if (copied == next.length) {
                unsent.remove();
                copied = 0;
            }
        }
    }

    @Override
    public long outputAddress() {
        return output.address() + outputStart;
    }

    @Override
    public void sent(int bytes) {
        quietChecks = 0;
        outputStart += bytes;
    }

    @Override
    public void flushed() {}

    @Override
    public boolean wantsClose() {
        return false;
    }

    @Override
    public void closed() {
        if (ending == null) {
            ending = new IOException("the connection was closed");
        }
        user.ended(this, ending);
    }
}
