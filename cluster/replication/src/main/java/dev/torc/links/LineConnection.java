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
 * A connection on an event loop, for commands with replies of one line or one string. It sends a batch of commands,
 * collects their replies, and then asks its user for the next batch. Only the loop uses it, unless a method says
 * otherwise.
 */
public final class LineConnection implements ConnectionHandler {
    /** Decides what is sent. */
    public interface User {
        /** Called just before sending, while no replies are awaited. May call {@link #ask}. */
        void mayAsk(LineConnection connection);

        /**
         * Returns an array of a length, which the connection fills with a reply's string; null to skip the string. Its
         * line among the replies is the {@code $} with the length.
         *
         * @throws IOException if no such reply is expected
         */
        default byte @Nullable [] roomFor(int length) throws IOException {
            throw new IOException(Login.NO_LINE);
        }

        /** Called once, when the connection has closed. */
        void ended(LineConnection connection, IOException why);
    }

    /** Takes the replies of a batch, without their line ends. */
    public interface Replies {
        /** @throws IOException to end the connection */
        void accept(List<String> lines) throws IOException;
    }

    private static final int INPUT_BYTES = 16 << 10;
    private static final int OUTPUT_BYTES = 16 << 10;
    private static final long CHECK_MS = 500;
    private static final long CHECK_NS = CHECK_MS * 1_000_000;

    /** Checks without a byte after which a connection ends that awaits replies: five seconds. */
    private static final int SILENT_CHECKS = 10;

    /** The same for an unused connection: a minute. A firewall may forget it later, and tell nobody. */
    private static final int UNUSED_CHECKS = 120;

    private final Connection connection;
    private final User user;
    private final Runnable wake;
    private final NativeBuffer input = NativeBuffer.automatic(INPUT_BYTES);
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
    private long silentChecks = SILENT_CHECKS;

    /** The line that has announced a string, until the string and its line end have come. */
    private @Nullable String announced;

    private byte @Nullable [] string;
    private int stringLeft;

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
        ask(commands, 0, then);
    }

    /** @param workMs how long the commands may take, beyond the usual patience */
    public void ask(List<byte[]> commands, long workMs, Replies then) {
        silentChecks = SILENT_CHECKS + Math.ceilDiv(workMs, CHECK_MS);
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
        if (++quietChecks > (awaited == null ? UNUSED_CHECKS : silentChecks)) {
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
        return INPUT_BYTES - inputLength;
    }

    @Override
    public void received(int bytes) {
        quietChecks = 0;
        long start = input.address();
        long end = start + inputLength + bytes;
        try {
            for (long at = end - bytes; at < end && ending == null; ) {
                if (stringLeft > 0) {
                    at += takeString(at, (int) Math.min(stringLeft, end - at));
                    start = at;
                } else if (Memory.getByte(at++) == '\n') {
                    line(Memory.toLatin1(start, (int) Math.max(0, at - start - 2)));
                    start = at;
                }
            }
            if (end - start >= Login.LINE_MAX) {
                throw new IOException(Login.NO_LINE);
            }
            inputLength = (int) (end - start);
            Memory.copy(start, input.address(), inputLength);
        } catch (IOException e) {
            end(e);
        }
    }

    private int takeString(long address, int bytes) {
        if (string != null) {
            Memory.copy(address, string, string.length - stringLeft, bytes);
        }
        stringLeft -= bytes;
        return bytes;
    }

    private void line(String line) throws IOException {
        Replies then = awaited;
        String head = announced;
        if (then == null || line.isEmpty() == (head == null)) {
            throw new IOException(line.startsWith("-") ? line.substring(1) : Login.NO_LINE);
        }
        if (head == null && line.startsWith("$")) {
            stringLeft = lengthOf(line);
            string = user.roomFor(stringLeft);
            announced = line;
            return;
        }
        announced = null;
        string = null;
        lines.add(head == null ? line : head);
        if (lines.size() == asked) {
            awaited = null;
            then.accept(lines);
        }
    }

    private static int lengthOf(String head) throws IOException {
        try {
            int length = Integer.parseInt(head, 1, head.length(), 10);
            if (length >= 0) {
                return length;
            }
        } catch (NumberFormatException _) {
            // refused below, like a negative length
        }
        throw new IOException(Login.NO_LINE);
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
