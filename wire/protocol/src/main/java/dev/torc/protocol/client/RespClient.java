package dev.torc.protocol.client;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that waits for its replies, for one thread.
 *
 * <pre>{@code
 * Socket socket = ClientSockets.connect(host, port, tls, connectMillis, silenceMillis);
 * try (RespClient client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket)) {
 *     client.authenticate(user, password);
 *     long keys = client.call("DBSIZE").integer();
 * }
 * }</pre>
 *
 * <p><b>Pipelines.</b> {@link #send} any number of commands, then {@link #receive} as many replies. A server stops
 * reading while nobody reads its replies, so a pipeline should stay below a megabyte of either.
 *
 * <p><b>Time limits</b> are those of the input stream. If it gives up before the first byte of a reply, the client can
 * be used further, and the late reply is not taken for that of the next {@link #call}. If it gives up within a reply,
 * the client is of no further use.
 *
 * <p><b>Pushes</b> of RESP3 go to {@link #onPush}. Whoever waits for nothing else calls {@link #next}.
 */
public final class RespClient implements AutoCloseable {
    /** Redis's longest string, plus what DUMP adds to it. */
    public static final long REPLY_MAX = (512L << 20) + (1 << 20);

    private static final int FIRST_PIECE_BYTES = 256;
    private static final int PIECE_BYTES = 64 << 10;

    private static final int BUFFER = 1 << 16;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final InputStream in;
    private final OutputStream out;
    private final Closeable connection;
    private final ReplyReader reader;
    private Consumer<RespValue> pushes = _ -> {};

    /** Number of replies that are still to come for commands already sent. */
    private int owed;

    private boolean broken;

    /**
     * Creates a client on a connection, which {@link #close} closes. A reply may take {@link #REPLY_MAX} bytes of
     * memory.
     */
    public RespClient(InputStream in, OutputStream out, Closeable connection) {
        this(in, out, connection, REPLY_MAX);
    }

    /**
     * Creates a client on a connection, which {@link #close} closes.
     *
     * @param replyBytesMax memory that one reply may take; a longer one is a {@link MalformedReplyException}
     */
    public RespClient(InputStream in, OutputStream out, Closeable connection, long replyBytesMax) {
        this.in = new BufferedInputStream(in, BUFFER);
        this.out = new BufferedOutputStream(out, BUFFER);
        this.connection = connection;
        this.reader = new ReplyReader(this.in, replyBytesMax);
    }

    /**
     * Sends AUTH.
     *
     * @param user null for the default user
     * @param password null to send nothing
     * @throws ErrorReplyException if the server refuses them
     */
    public void authenticate(@Nullable String user, @Nullable String password) throws IOException {
        if (password != null && user != null) {
            call("AUTH", user, password);
        } else if (password != null) {
            call("AUTH", password);
        }
    }

    /** Sends AUTH unless the password is null. Returns whether the server has accepted it. */
    public boolean tryToAuthenticate(String user, @Nullable String password) throws IOException {
        try {
            authenticate(user, password);
            return password != null;
        } catch (ErrorReplyException _) {
            return false;
        }
    }

    /** Counts the memory of all further replies there too. */
    public void countRepliesIn(ReplyMemory memory) {
        reader.countIn(memory);
    }

    /** Sets the listener for messages that answer no command. Without a listener, they are dropped. */
    public void onPush(Consumer<RespValue> listener) {
        pushes = listener;
    }

    /**
     * Sends a command and returns its reply. Replies to earlier commands that were not received are dropped.
     *
     * @throws ErrorReplyException if the reply is an error
     */
    public RespValue call(String... words) throws IOException {
        while (owed > 0) {
            receive();
        }
        send(words);
        return receive().orThrow();
    }

    /** Queues a command, its words in UTF-8. {@link #flush} or {@link #receive} sends it at the latest. */
    public void send(String... words) throws IOException {
        send(Arrays.stream(words)
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    /** Queues a command whose words are bytes, like {@link #send(String...)}. */
    public void send(byte[]... words) throws IOException {
        checkUsable();
        out.write(header('*', words.length));
        for (byte[] word : words) {
            out.write(header('$', word.length));
            out.write(word);
            out.write(LINE_END);
        }
        owed++;
    }

    /** Queues a command that {@link #encode} has returned, like {@link #send(String...)}. */
    public void sendEncoded(byte[] command) throws IOException {
        checkUsable();
        out.write(command);
        owed++;
    }

    private void checkUsable() throws IOException {
        if (broken) {
            throw new IOException("the connection broke within a reply");
        }
    }

    private static byte[] header(char type, int number) {
        return (type + Integer.toString(number) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns a command in RESP, for callers that write to their connections themselves. */
    public static byte[] encode(List<byte[]> words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(header('*', words.size()));
        for (byte[] word : words) {
            out.writeBytes(header('$', word.length));
            out.writeBytes(word);
            out.writeBytes(LINE_END);
        }
        return out.toByteArray();
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** Waits for the next reply, which may be an error. */
    public RespValue receive() throws IOException {
        while (true) {
            RespValue value = next();
            if (value.type() != RespType.PUSH) {
                return value;
            }
            pushes.accept(value);
        }
    }

    /**
     * Waits for whatever comes next: a reply, a push, or a message to a subscriber of RESP2.
     *
     * @throws InterruptedIOException if nothing comes in time; the client can be used further
     * @throws java.io.EOFException if the server closes the connection
     */
    public RespValue next() throws IOException {
        checkUsable();
        flush();
        int first = in.read();
        if (first < 0) {
            throw ReplyReader.closed();
        }
        broken = true;
        RespValue value;
        try {
            value = reader.read(first);
        } catch (InterruptedIOException e) {
            throw new IOException("it stopped in the middle of a reply", e);
        }
        broken = false;
        if (value.type() != RespType.PUSH && owed > 0) {
            owed--;
        }
        return value;
    }

    /**
     * Waits for the next line and returns it with its type character. SYNC and PSYNC need this, since the data that
     * follows is not RESP (see {@link #input}). Empty lines are skipped: a server sends them while it prepares the
     * data.
     */
    public String line() throws IOException {
        checkUsable();
        flush();
        int first;
        do {
            first = in.read();
        } while (first == '\n' || first == '\r');
        if (first < 0) {
            throw ReplyReader.closed();
        }
        owed = Math.max(0, owed - 1);
        return (char) first + reader.line();
    }

    /** Permits an allocation, delays it, or refuses it by throwing. */
    @FunctionalInterface
    public interface Room {
        /** @param heldBytes how much of the reply has been received */
        void make(long bytes, long heldBytes) throws IOException;
    }

    /**
     * Returns the next reply as the server has sent it. No other may be under way. The reply is collected in pieces and
     * joined once, because a growing array would allocate up to five times its size.
     */
    public byte[] receiveEncoded(Room room) throws IOException {
        InputStream from = input();
        ReplyScanner scanner = new ReplyScanner();
        List<byte[]> pieces = new ArrayList<>();
        int length = 0;
        while (!scanner.isComplete()) {
            if (length > REPLY_MAX) {
                throw new MalformedReplyException("a reply of more than " + REPLY_MAX + " bytes");
            }
            int size = Math.clamp(length, FIRST_PIECE_BYTES, PIECE_BYTES);
            room.make(size, length);
            byte[] piece = new byte[size];
            length += fill(piece, from, scanner);
            pieces.add(piece);
        }
        room.make(length, length);
        ByteBuffer reply = ByteBuffer.allocate(length);
        pieces.forEach(piece -> reply.put(piece, 0, Math.min(piece.length, reply.remaining())));
        return reply.array();
    }

    /** Reads until the piece is full or the reply is complete, and returns how many of its bytes are the reply's. */
    private static int fill(byte[] piece, InputStream from, ReplyScanner scanner) throws IOException {
        int filled = 0;
        try (NativeBuffer scanned = NativeBuffer.confined(piece.length)) {
            while (filled < piece.length && !scanner.isComplete()) {
                int read = from.read(piece, filled, piece.length - filled);
                if (read < 0) {
                    throw new EOFException("the server closed the connection");
                }
                Memory.copy(piece, filled, scanned.address(), read);
                filled += scanner.scan(scanned.address(), read);
            }
        }
        return filled;
    }

    /**
     * Returns the stream of the server's bytes from the next one on. The client does not count what is read here as
     * replies.
     */
    public InputStream input() throws IOException {
        flush();
        return in;
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (IOException _) {
            // Nothing is lost: the connection is of no further use.
        }
    }
}
