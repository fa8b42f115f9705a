package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.shyiko.mysql.binlog.network.Authenticator;
import com.github.shyiko.mysql.binlog.network.ServerException;
import com.github.shyiko.mysql.binlog.network.protocol.ErrorPacket;
import com.github.shyiko.mysql.binlog.network.protocol.GreetingPacket;
import com.github.shyiko.mysql.binlog.network.protocol.PacketChannel;
import com.github.shyiko.mysql.binlog.network.protocol.command.AuthenticateClearPasswordCommand;
import com.github.shyiko.mysql.binlog.network.protocol.command.ByteArrayCommand;
import com.github.shyiko.mysql.binlog.network.protocol.command.Command;
import com.github.shyiko.mysql.binlog.network.protocol.command.QueryCommand;
import com.github.shyiko.mysql.binlog.network.protocol.command.SSLRequestCommand;
import dev.torc.nodes.ServerAddress.Host;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/**
 * A connection to MySQL or MariaDB for short queries, or for the binary log. It stands in for a JDBC driver, since
 * those of both makers have licences that Torc cannot ship. Times are in UTC. One thread uses it.
 */
public final class Session implements AutoCloseable {
    static final int ERROR = 0xFF;
    static final int END = 0xFE;

    private static final int CONNECT_MS = 5_000;
    private static final int ANSWER_MS = 30_000;
    private static final int OFFERS_TLS = 0x800;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte QUIT = 1;

    /** A row can begin with the byte {@link #END} too, but is longer. */
    private static final int END_BYTES_MAX = 8;

    /**
     * A column of a result.
     *
     * @param type and {@code flags} have the protocol's numbers
     * @param isBinary whether its bytes are no text in UTF-8. Numbers and times count as binary too
     */
    public record Field(String name, int type, int flags, long length, boolean isBinary) {
        private static final int BINARY_CHARSET = 63;
    }

    /** A row of a result. */
    public static final class Values {
        private final List<byte @Nullable []> cells = new ArrayList<>();

        /** Returns null for NULL. */
        public byte @Nullable [] bytes(int column) {
            return cells.get(column);
        }

        /** Returns an empty text for NULL. */
        public String text(int column) {
            byte[] bytes = bytes(column);
            return bytes == null ? "" : new String(bytes, UTF_8);
        }

        /** Whether a setting or a condition is true. */
        public boolean is(int column) {
            return !List.of("", "0", "OFF").contains(text(column));
        }
    }

    /** What a statement has returned. Both lists are empty if it is no query. */
    public record Result(List<Field> fields, List<Values> rows) {}

    private final Host host;
    private final Socket socket;
    private final PacketChannel channel;
    private final InputStream input;
    private final Dialect dialect;

    private Session(Host host, Socket socket, String user, String password, Tls tls) throws IOException {
        this.host = host;
        this.socket = socket;
        this.channel = new GuardedChannel(socket);
        byte[] first = channel.read();
        if (first.length > 0 && (first[0] & 0xFF) == ERROR) {
            throw refusal(Arrays.copyOfRange(first, 1, first.length));
        }
        GreetingPacket greeting = new GreetingPacket(first);
        Socket plainOrSecure = socket;
        if (tls.isUsed((greeting.getServerCapabilities() & OFFERS_TLS) != 0)) {
            SSLRequestCommand request = new SSLRequestCommand();
            request.setCollation(greeting.getServerCollation());
            channel.write(request);
            SSLSocket secure = tls.around(socket, host);
            channel.upgradeToSSL(_ -> secure, null);
            plainOrSecure = secure;
        }
        new Authenticator(greeting, channel, null, user, password).authenticate();
        channel.authenticationComplete();
        this.input = new BufferedInputStream(plainOrSecure.getInputStream(), BUFFER_BYTES);
        run("SET NAMES utf8mb4, time_zone = '+00:00', autocommit = 1, lock_wait_timeout = 5,"
                + " sql_mode = REPLACE(@@sql_mode, 'NO_BACKSLASH_ESCAPES', '')");
        this.dialect = row("SELECT VERSION()").text(0).contains("MariaDB") ? Dialect.MARIADB : Dialect.MYSQL;
    }

    static Session open(Host host, String user, String password, Tls tls) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host.name(), host.port()), CONNECT_MS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(ANSWER_MS);
            return new Session(host, socket, user, password, tls);
        } catch (IOException e) {
            socket.close();
            throw e;
        } catch (RuntimeException e) {
            socket.close();
            throw new IOException("the server's greeting (expected: one of MySQL or MariaDB)", e);
        }
    }

    /** The library would send the password as it is to any server that asks for that. */
    private static final class GuardedChannel extends PacketChannel {
        GuardedChannel(Socket socket) throws IOException {
            super(socket);
        }

        @Override
        public void write(Command command) throws IOException {
            if (command instanceof AuthenticateClearPasswordCommand && !isSSL()) {
                throw new IOException("the server asks for the password in clear text (expected: TLS)");
            }
            super.write(command);
        }
    }

    Host host() {
        return host;
    }

    Dialect dialect() {
        return dialect;
    }

    /** Makes the server end queries that take longer. */
    public void limitQueries(int seconds) throws IOException {
        run(
                dialect == Dialect.MARIADB
                        ? "SET max_statement_time = " + seconds
                        : "SET max_execution_time = " + TimeUnit.SECONDS.toMillis(seconds));
    }

    /** @throws ServerException if the server refuses the statement. The session can go on then */
    public Result query(String sql) throws IOException {
        send(new QueryCommand(sql));
        long count = new Bytes(answer()).packed();
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        if (count == 0) {
            return result;
        }
        for (byte[] message = answer(); !isEnd(message); message = answer()) {
            result.fields.add(field(new Bytes(message)));
        }
        for (byte[] message = answer(); !isEnd(message); message = answer()) {
            Values row = new Values();
            for (Bytes bytes = new Bytes(message); bytes.hasMore(); ) {
                long length = bytes.packed();
                row.cells.add(length < 0 ? null : bytes.take(length));
            }
            result.rows.add(row);
        }
        return result;
    }

    public void run(String sql) throws IOException {
        var _ = query(sql);
    }

    public List<Values> rows(String sql) throws IOException {
        return query(sql).rows;
    }

    /** Returns the first row of a query that must have one. */
    public Values row(String sql) throws IOException {
        return rows(sql).stream().findFirst().orElseThrow(() -> new IOException(sql + " has returned no row"));
    }

    private static Field field(Bytes bytes) throws IOException {
        for (int i = 0; i < 4; i++) {
            bytes.skip(bytes.packed()); // catalog, schema, and the table's two names
        }
        String name = new String(bytes.counted(), UTF_8);
        bytes.skip(bytes.packed() + 1);
        boolean isBinary = bytes.number(2) == Field.BINARY_CHARSET;
        long length = bytes.number(4);
        return new Field(name, bytes.octet(), (int) bytes.number(2), length, isBinary);
    }

    private static boolean isEnd(byte[] message) {
        return (message[0] & 0xFF) == END && message.length <= END_BYTES_MAX;
    }

    private byte[] answer() throws IOException {
        byte[] message = receive().readAllBytes();
        if (new Bytes(message).octet() == ERROR) {
            throw refusal(Arrays.copyOfRange(message, 1, message.length));
        }
        return message;
    }

    /** @param error the message behind its first byte */
    static ServerException refusal(byte[] error) throws IOException {
        ErrorPacket packet = new ErrorPacket(error);
        return new ServerException(packet.getErrorMessage(), packet.getErrorCode(), packet.getSqlState());
    }

    void send(Command command) throws IOException {
        channel.write(command);
    }

    /** The message before must have been read to its end, or closed. */
    Message receive() {
        return new Message(input);
    }

    /** Whether a message has begun to arrive. */
    boolean hasInput() throws IOException {
        return input.available() > 0 || socket.getInputStream().available() > 0;
    }

    /** Returns a name as SQL needs it. */
    public static String quoted(String identifier) {
        return '`' + identifier.replace("`", "``") + '`';
    }

    /** Returns a text as SQL needs it in these sessions. */
    public static String literal(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "''") + "'";
    }

    /** Says goodbye first. Otherwise the server logs an aborted connection. */
    @Override
    public void close() {
        try (socket) {
            send(new ByteArrayCommand(new byte[] {QUIT}));
        } catch (IOException _) {
            // The connection was broken already.
        }
    }
}
