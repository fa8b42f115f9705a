package dev.torc.nodes;

import dev.torc.coordination.ClusterSecret;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.ReplyMemory;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.transport.ClientSockets;
import dev.torc.transport.tls.TlsClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** A blocking connection to a node. The messages of its exceptions name the node. */
public final class NodeClient implements AutoCloseable {
    /** The line of a database in INFO. */
    private static final Pattern DATABASE = Pattern.compile("(?m)^db([0-9]{1,9}):keys=([0-9]{1,18}),");

    /** The reply to AUTH of a server without a password, since Redis 6 and before. */
    private static final Pattern NO_PASSWORD =
            Pattern.compile("ERR (AUTH <password> called without any password|Client sent AUTH, but no password)");

    private static final int DATABASES_MAX = 1 << 16;
    private static final int CONNECT_MS = 5_000;

    /**
     * Usual time limit for a reply. It is long, since a large shard's snapshot takes a while before its first byte
     * arrives.
     */
    static final int ANSWER_MS = 600_000;

    private final String address;
    private final RespClient client;
    private int database;

    /**
     * Connects and logs in.
     *
     * @param answerMillis time limit for each reply
     * @param replyBytesMax memory that one reply may take
     * @param isLink whether it is a {@linkplain ClientSockets#link link}
     */
    NodeClient(
            String host,
            int port,
            @Nullable SSLSocketFactory tls,
            NodeAccess login,
            int answerMillis,
            long replyBytesMax,
            boolean isLink)
            throws IOException {
        this.address = host + ":" + port;
        Socket socket = null;
        try {
            socket = isLink
                    ? ClientSockets.link(host, port, tls, login.peers(), CONNECT_MS, answerMillis)
                    : ClientSockets.connect(host, port, tls, login.peers(), CONNECT_MS, answerMillis);
            client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket, replyBytesMax);
            logIn(login);
        } catch (IOException e) {
            if (socket != null) {
                socket.close();
            }
            throw named(e);
        }
    }

    private void logIn(NodeAccess login) throws IOException {
        if (client.tryToAuthenticate(ClusterSecret.USER, login.secret())) {
            return;
        }
        if (login.tls() != null && "default".equals(login.user()) && login.password() == null) {
            attempt("RESET"); // the server may have logged in the user that our certificate names
            return;
        }
        try {
            client.authenticate(login.user(), login.passwordToSend());
        } catch (ErrorReplyException e) {
            if (!login.isPasswordOptional() || !NO_PASSWORD.matcher(e.text()).lookingAt()) {
                throw e;
            }
        }
    }

    private IOException named(IOException e) {
        if (TlsClient.isWrongName(e)) {
            return new IOException(
                    address + ": " + String.valueOf(e.getMessage()).replaceFirst("\\.$", "")
                            + ". Connect by a name that the certificate has, or skip this check with --tls-any-name",
                    e);
        }
        return e instanceof ErrorReplyException error
                ? new RefusedException(address, error.text())
                : new IOException(address + ": " + e.getMessage(), e);
    }

    /**
     * Sends a command and returns its reply.
     *
     * @throws RefusedException if the reply is an error
     */
    public RespValue call(String... words) throws IOException {
        try {
            return client.call(words);
        } catch (IOException e) {
            throw named(e);
        }
    }

    /** See {@link SlotMap#ask}. */
    @Nullable RespValue slots() throws IOException {
        try {
            return SlotMap.ask(client);
        } catch (IOException e) {
            throw named(e);
        }
    }

    /** Counts the memory of all further replies there too. */
    public void countRepliesIn(ReplyMemory memory) {
        client.countRepliesIn(memory);
    }

    /** Asks for sections of INFO one by one, because servers before Redis 7 take only one at a time. */
    public InfoReply info(String... sections) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String section : sections) {
            text.append(call("INFO", section).text()).append('\n');
        }
        return InfoReply.parse(text.toString());
    }

    /** Sets who gets the pushes of RESP3 that arrive before a reply. */
    public void onPush(Consumer<RespValue> listener) {
        client.onPush(listener);
    }

    /** Queues a command. {@link #receive} sends it at the latest. */
    public void send(byte[]... words) throws IOException {
        try {
            client.send(words);
        } catch (IOException e) {
            throw named(e);
        }
    }

    /** Waits for the reply to the next command in the queue. It may be an error. */
    public RespValue receive() throws IOException {
        try {
            return client.receive();
        } catch (IOException e) {
            throw named(e);
        }
    }

    /**
     * Waits for the next reply, like {@link #receive}.
     *
     * @throws RefusedException if the reply is an error
     */
    public RespValue answer() throws IOException {
        return RefusedException.check(address, receive());
    }

    /** Returns the number of keys in each database that has any. */
    public SortedMap<Integer, Long> databases() throws IOException {
        String info = call("INFO", "keyspace").text();
        SortedMap<Integer, Long> keys = databasesIn(info);
        return keys.isEmpty() && !info.contains("# Keyspace") ? countDatabases() : keys;
    }

    /** Returns the number of keys in each database that a reply to INFO lists. */
    public static SortedMap<Integer, Long> databasesIn(String info) {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        Matcher databases = DATABASE.matcher(info);
        while (databases.find()) {
            keys.put(Integer.valueOf(databases.group(1)), Long.valueOf(databases.group(2)));
        }
        return keys;
    }

    /** Asks each database for its size, because some servers have no section "keyspace" in INFO. */
    private SortedMap<Integer, Long> countDatabases() throws IOException {
        SortedMap<Integer, Long> keys = new TreeMap<>();
        int before = database;
        for (int number = 0; number < DATABASES_MAX && trySelect(number); number++) {
            keys.put(number, call("DBSIZE").integer());
        }
        use(before);
        keys.values().removeIf(count -> count == 0);
        return keys;
    }

    private boolean trySelect(int number) throws IOException {
        try {
            use(number);
            return true;
        } catch (RefusedException e) {
            if (e.isForTheMoment()) {
                throw e;
            }
            return false;
        }
    }

    /** Switches the connection to a database, unless it is there. */
    public void use(int number) throws IOException {
        if (database != number) {
            select(number);
        }
    }

    /**
     * Sends a command, from words as {@link #words} takes them, and returns its reply.
     *
     * @throws RefusedException if the reply is an error
     */
    public RespValue ask(Object... words) throws IOException {
        return RefusedException.check(address, attempt(words));
    }

    /** Runs a command like {@link #ask}, but returns an error as it does any other reply. */
    public RespValue attempt(Object... words) throws IOException {
        send(words(words));
        return receive();
    }

    /** Sends commands together and returns their replies, which may be errors. They must fit the sockets' buffers. */
    public List<RespValue> attemptAll(List<byte[][]> commands) throws IOException {
        for (byte[][] command : commands) {
            send(command);
        }
        List<RespValue> replies = new ArrayList<>(commands.size());
        while (replies.size() < commands.size()) {
            replies.add(receive());
        }
        return replies;
    }

    /** Runs commands like {@link #attemptAll}, and throws the first error as a {@link RefusedException}. */
    public List<RespValue> askAll(List<byte[][]> commands) throws IOException {
        List<RespValue> replies = attemptAll(commands);
        for (RespValue reply : replies) {
            RefusedException.check(address, reply);
        }
        return replies;
    }

    /** Switches the connection to another database. */
    public void select(int database) throws IOException {
        call("SELECT", Integer.toString(database));
        this.database = database;
    }

    /** Returns a command as bytes. A {@code byte[]} stays as it is, and anything else becomes its text in UTF-8. */
    public static byte[][] words(Object... words) {
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] =
                    words[i] instanceof byte[] word ? word : words[i].toString().getBytes(StandardCharsets.UTF_8);
        }
        return bytes;
    }

    /**
     * Requests a snapshot.
     *
     * @return its length in bytes; {@link #input} provides them
     */
    public long snapshot() throws IOException {
        call("REPLCONF", "rdb-only", "1");
        send("SYNC".getBytes(StandardCharsets.US_ASCII));
        String line = line();
        try {
            return Long.parseLong(line.substring(1));
        } catch (NumberFormatException e) {
            throw new IOException(address + ": '" + line + "' (expected: a snapshot's length)", e);
        }
    }

    /**
     * Waits for the next line. It may announce bytes that are no reply, which {@link #input} provides.
     *
     * @throws RefusedException if the line is an error
     */
    public String line() throws IOException {
        String line;
        try {
            line = client.line();
        } catch (IOException e) {
            throw named(e);
        }
        if (line.startsWith("-")) {
            throw new RefusedException(address, line.substring(1));
        }
        return line;
    }

    /** Sends all queued commands now. */
    public void flush() throws IOException {
        try {
            client.flush();
        } catch (IOException e) {
            throw named(e);
        }
    }

    public InputStream input() throws IOException {
        return client.input();
    }

    public String address() {
        return address;
    }

    @Override
    public void close() {
        client.close();
    }
}
