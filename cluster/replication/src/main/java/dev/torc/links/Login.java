package dev.torc.links;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespClient;
import dev.torc.settings.ReplicationSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;

/** The commands that begin a connection to another server. */
public final class Login {
    static final int LINE_MAX = 4096;
    static final String NO_LINE = "its reply is not in the Redis protocol";

    private static final int INFO_MAX = 64 << 10;

    private Login() {}

    private static void configure(Socket open, ServerState server) throws IOException {
        long timeoutSeconds = server.settings().replication.timeout.longValue();
        open.setTcpNoDelay(true);
        open.setSoTimeout((int) Math.min(Integer.MAX_VALUE, TimeUnit.SECONDS.toMillis(timeoutSeconds)));
    }

    /** Logs in and reads a section of INFO. The connection can still become a {@link #link}. */
    public static InfoReply info(Socket open, ServerState server, String section) throws IOException {
        configure(open, server);
        return InfoReply.parse(
                client(open, server, INFO_MAX).call("INFO", section).text());
    }

    /**
     * Turns a connection into a link for messages: logs in, and sends a command whose only possible reply is an error.
     *
     * @param subcommand of TORC
     */
    public static Inbox link(Socket open, ServerState server, String subcommand, List<String> arguments)
            throws IOException {
        configure(open, server);
        client(open, server, LINE_MAX); // reads nothing ahead, since the server is silent until the next command
        PushbackInputStream in = new PushbackInputStream(open.getInputStream(), 1);
        OutputStream out = open.getOutputStream();
        List<String> words = new ArrayList<>(List.of("TORC", subcommand));
        words.addAll(arguments);
        out.write(command(words));
        int first = in.read();
        if (first < 0) {
            throw new IOException("it closed the connection");
        }
        in.unread(first);
        if (first == '-') {
            throw new IOException(
                    refusal(new RespClient(in, out, open, LINE_MAX).receive().text()));
        }
        SocketChannel channel = open instanceof SSLSocket ? null : open.getChannel();
        return new Inbox(
                in,
                channel != null ? channel : Channels.newChannel(in),
                open.getSoTimeout(),
                server.keyspace().pages());
    }

    /**
     * Logs in at another server: with the cluster's secret if there is one and the other server knows it, otherwise
     * with masteruser and masterauth.
     *
     * @param replyBytesMax memory that one reply may take
     */
    public static RespClient client(Socket open, ServerState server, long replyBytesMax) throws IOException {
        RespClient client = new RespClient(open.getInputStream(), open.getOutputStream(), open, replyBytesMax);
        byte[] asMember = asMember(server);
        if (asMember != null) {
            client.sendEncoded(asMember);
            if (client.line().startsWith("+")) {
                return client;
            }
        }
        byte[] asMasterUser = asMasterUser(server);
        if (asMasterUser != null) {
            client.sendEncoded(asMasterUser);
            requireAdmitted(client.line());
        }
        return client;
    }

    /** Logs in like {@link #client}, on an event loop. A refusal ends the connection. */
    public static void authenticate(LineConnection connection, ServerState server, Runnable then) {
        byte[] asMember = asMember(server);
        if (asMember == null) {
            useMasterUser(connection, server, then);
            return;
        }
        connection.ask(List.of(asMember), replies -> {
            if (replies.getFirst().startsWith("+")) {
                then.run();
            } else {
                useMasterUser(connection, server, then);
            }
        });
    }

    private static void useMasterUser(LineConnection connection, ServerState server, Runnable then) {
        byte[] asMasterUser = asMasterUser(server);
        if (asMasterUser == null) {
            then.run();
            return;
        }
        connection.ask(List.of(asMasterUser), replies -> {
            requireAdmitted(replies.getFirst());
            then.run();
        });
    }

    /** Returns AUTH with the cluster's secret, or null if there is none. */
    private static byte @Nullable [] asMember(ServerState server) {
        Cluster cluster = server.cluster();
        String secret = cluster == null ? null : cluster.secret();
        return secret == null ? null : command(List.of("AUTH", Cluster.MEMBER, secret));
    }

    /** Returns AUTH with masteruser and masterauth, or null if there is no password. */
    private static byte @Nullable [] asMasterUser(ServerState server) {
        ReplicationSettings settings = server.settings().replication;
        String user = settings.user.value();
        String password = settings.password.value();
        if (password.isEmpty()) {
            return null;
        }
        return command(user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH", user, password));
    }

    private static void requireAdmitted(String answer) throws IOException {
        if (!answer.startsWith("+")) {
            throw new IOException("it refuses masteruser and masterauth: " + answer.substring(1));
        }
    }

    /** Explains to an operator why the other server refused a link, and what helps. */
    private static String refusal(String error) {
        if (error.startsWith("NOAUTH") || error.contains("unauthenticated")) {
            return "it asks for a password (set masterauth)";
        }
        if (error.startsWith("ERR unknown command")) {
            return "it is not a Torc server (to move data from Redis, load its dump.rdb)";
        }
        return "it refuses: " + error;
    }

    /** Returns a command in RESP. */
    public static byte[] command(List<String> words) {
        return RespClient.encode(words.stream()
                .map(word -> word.getBytes(StandardCharsets.ISO_8859_1))
                .toList());
    }
}
