package dev.torc.proxy.link;

import dev.torc.protocol.client.RespClient;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties that all clients of a shared connection must have in common, since a node keeps them for the whole
 * connection. A kind is a small number: the lowest bit is the protocol, the next whether replicas are read, the next
 * whether the clients fetch large values, the next whether the node speaks memcached's protocol, the next whether
 * deletes wait for replicas. The database is above.
 */
public final class LinkKind {
    /** Most databases that clients can use, however many the nodes have. */
    public static final int DATABASES_MAX = 4096;

    /** Kind of the connections to memcached servers. */
    public static final int MEMCACHED = 8;

    private static final int BULK = 4;
    private static final int CONFIRMED_DELETES = 16;
    private static final int DATABASE_SHIFT = 5;

    private static final int RESP3 = 1;
    private static final int REPLICA = 2;

    private LinkKind() {}

    public static int of(boolean resp3, boolean fromReplica, int database) {
        return (resp3 ? RESP3 : 0) | (fromReplica ? REPLICA : 0) | database << DATABASE_SHIFT;
    }

    /**
     * Returns the kind for clients with large values. They have connections of their own, so that small replies need
     * not wait.
     */
    public static int bulk(int kind) {
        return kind | BULK;
    }

    /** Returns the kind for clients whose deletes wait for replicas. */
    public static int confirmingDeletes(int kind) {
        return kind | CONFIRMED_DELETES;
    }

    static boolean isMemcached(int kind) {
        return (kind & MEMCACHED) != 0;
    }

    /**
     * Returns the commands that open a connection of this kind.
     *
     * @param as the user that the connection is for; null for the one that the settings name
     * @param mayBlock whether requests may block, so that CLIENT UNBLOCK needs the connection's id
     */
    static Greeting greeting(int kind, LinkSettings settings, @Nullable String as, boolean mayBlock) {
        Greeting greeting = new Greeting();
        String password = settings.password();
        String user = settings.user() == null ? "default" : settings.user();
        if (isMemcached(kind)) {
            greeting.addLine(password == null ? "version" : authentication(user + " " + password));
            return greeting;
        }
        if ((kind & RESP3) != 0) {
            if (password == null) {
                greeting.add("HELLO", "3");
            } else {
                greeting.add("HELLO", "3", "AUTH", user, password);
            }
        } else if (password == null) {
            greeting.add("PING");
        } else if (settings.user() == null) {
            greeting.add("AUTH", password);
        } else {
            greeting.add("AUTH", user, password);
        }
        if (kind >> DATABASE_SHIFT != 0) {
            greeting.add("SELECT", Integer.toString(kind >> DATABASE_SHIFT));
        }
        if ((kind & REPLICA) != 0) {
            greeting.add("READONLY");
        }
        if ((kind & CONFIRMED_DELETES) != 0) {
            greeting.optionalCommand = greeting.commands;
            greeting.add("CLIENT", "CAPA", "confirmed-deletes");
        }
        if (mayBlock) {
            greeting.idCommand = greeting.commands;
            greeting.add("CLIENT", "ID");
        }
        if (as != null) {
            greeting.add(List.of(bytes("TORC"), bytes("AS"), as.getBytes(StandardCharsets.ISO_8859_1)));
        }
        return greeting;
    }

    private static byte[] bytes(String word) {
        return word.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns memcached's login: a "set" with user and password as its value. */
    private static String authentication(String value) {
        return "set auth 0 0 " + value.getBytes(StandardCharsets.UTF_8).length + "\r\n" + value;
    }

    /** Returns why a node refuses the connection, by its reply to a command of the greeting. Null if it does not. */
    static @Nullable String refusal(int kind, String reply) {
        if (isMemcached(kind)) {
            return reply.startsWith("VERSION") || reply.startsWith("STORED") ? null : reply;
        }
        return reply.startsWith("-") ? reply.substring(1) : null;
    }

    /** The commands that open a connection, encoded. */
    static final class Greeting {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private int commands;
        private int idCommand = -1;
        private int optionalCommand = -1;

        private void add(String... words) {
            add(Stream.of(words).map(LinkKind::bytes).toList());
        }

        private void add(List<byte[]> words) {
            bytes.writeBytes(RespClient.encode(words));
            commands++;
        }

        private void addLine(String line) {
            bytes.writeBytes((line + "\r\n").getBytes(StandardCharsets.UTF_8));
            commands++;
        }

        /** Returns the index of CLIENT ID among the commands, or -1. */
        int idCommand() {
            return idCommand;
        }

        /** Returns the index of the command that earlier releases refuse, or -1. */
        int optionalCommand() {
            return optionalCommand;
        }

        int commands() {
            return commands;
        }

        byte[] bytes() {
            return bytes.toByteArray();
        }
    }
}
