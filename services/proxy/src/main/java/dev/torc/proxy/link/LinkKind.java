package dev.torc.proxy.link;

import dev.torc.commands.feature.cluster.ProxyConnections;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.reply.Deferral;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties that all clients of a shared connection must have in common, since a node keeps them for the whole
 * connection. A kind is a small number: the lowest bit is the protocol, the next whether replicas are read, the next
 * whether the clients fetch large values, the next whether the node speaks memcached's protocol, the next whether
 * deletes wait for replicas. Three bits for the {@link ProxyReads} follow, and one for requests that wait for other
 * nodes. The database is above.
 */
public final class LinkKind {
    /** Most databases that clients can use, however many the nodes have. */
    public static final int DATABASES_MAX = 4096;

    /** Kind of the connections to memcached servers. */
    public static final int MEMCACHED = 8;

    private static final int BULK = 4;
    private static final int CONFIRMED_DELETES = 16;
    private static final int READS_SHIFT = 5;
    private static final int READS = 7 << READS_SHIFT;
    private static final int AWAITS_CLUSTER = 1 << 8;
    private static final int DATABASE_SHIFT = 9;

    private static final int RESP3 = 1;
    private static final int REPLICA = 2;

    static final byte[] CLIENT_ID = command("CLIENT", "ID");

    /** A command of a greeting that earlier releases refuse. */
    static final byte[] CLIENT_CAPA = command("CLIENT", "CAPA", "confirmed-deletes");

    /**
     * Marks a connection that announces no kind of reads as a proxy's. Redis refuses it, and earlier releases ignore
     * it.
     */
    static final byte[] PROXY_CAPA = command("CLIENT", "CAPA", ProxyConnections.CAPABILITY);

    /** A command of a greeting that Redis refuses before 7.2. */
    static final byte[] NO_TOUCH = command("CLIENT", "NO-TOUCH", "ON");

    /** The commands that tell a node of a connection's reads, by their ordinal. Nodes without a shield may refuse. */
    private static final List<byte[]> READS_CAPAS = readsCapas(List.of());

    private static final List<byte[]> SHARED_READS_CAPAS = readsCapas(List.of(Deferral.CAPABILITY));

    /** Who uses a connection. */
    enum Use {
        /** Many clients, so that no reply may wait behind another. */
        SHARED,
        /** One client. */
        OWN,
        /** One client whose requests may block, so that CLIENT UNBLOCK needs the connection's ID. */
        BLOCKING
    }

    private LinkKind() {}

    private static List<byte[]> readsCapas(List<String> others) {
        List<byte[]> commands = new ArrayList<>();
        for (ProxyReads reads : ProxyReads.values()) {
            List<String> words = new ArrayList<>(List.of("CLIENT", "CAPA", ProxyConnections.FOLLOWS_RULES));
            words.addAll(others);
            if (reads == ProxyReads.WATCHED) {
                words.add(ProxyReads.EXACT.capability());
            }
            words.add(reads.capability());
            commands.add(encode(words, StandardCharsets.UTF_8));
        }
        return List.copyOf(commands);
    }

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

    /** Returns the kind for commands that stall their connection until other nodes have confirmed them. */
    public static int awaitingCluster(int kind) {
        return kind | AWAITS_CLUSTER;
    }

    /** Returns the kind for clients whose deletes wait for replicas. */
    public static int confirmingDeletes(int kind) {
        return kind | CONFIRMED_DELETES;
    }

    /** Returns the kind for other reads than {@link ProxyReads#FIRST}. */
    @SuppressWarnings("EnumOrdinal") // a kind never leaves the process
    public static int reading(int kind, ProxyReads reads) {
        return kind & ~READS | reads.ordinal() << READS_SHIFT;
    }

    /** Whether a command of the greeting tells a node of the connection's reads. */
    static boolean tellsReads(byte[] command) {
        return Stream.concat(READS_CAPAS.stream(), SHARED_READS_CAPAS.stream())
                .anyMatch(capa -> Arrays.equals(capa, command));
    }

    static boolean isForPrimary(int kind) {
        return (kind & (MEMCACHED | REPLICA)) == 0;
    }

    static boolean isMemcached(int kind) {
        return (kind & MEMCACHED) != 0;
    }

    /**
     * Returns the commands that open a connection of this kind.
     *
     * @param as the user that the connection is for; null for the one that the settings name
     */
    static List<byte[]> greeting(int kind, LinkSettings settings, MemberLogin member, @Nullable String as, Use use) {
        String password = settings.password();
        String user = settings.user() == null ? "default" : settings.user();
        if (isMemcached(kind)) {
            String line = password == null ? "version" : authentication(user + " " + password);
            return List.of((line + "\r\n").getBytes(StandardCharsets.UTF_8));
        }
        List<byte[]> greeting = new ArrayList<>(member.commands());
        if (!greeting.isEmpty()) {
            if ((kind & RESP3) != 0) {
                greeting.add(command("HELLO", "3"));
            }
        } else if ((kind & RESP3) != 0) {
            if (password == null) {
                greeting.add(command("HELLO", "3"));
            } else {
                greeting.add(command("HELLO", "3", "AUTH", user, password));
            }
        } else if (password == null) {
            greeting.add(command("PING"));
        } else if (settings.user() == null) {
            greeting.add(command("AUTH", password));
        } else {
            greeting.add(command("AUTH", user, password));
        }
        if (kind >> DATABASE_SHIFT != 0) {
            greeting.add(command("SELECT", Integer.toString(kind >> DATABASE_SHIFT)));
        }
        if ((kind & REPLICA) != 0) {
            greeting.add(command("READONLY"));
        }
        if ((kind & CONFIRMED_DELETES) != 0) {
            greeting.add(CLIENT_CAPA);
        }
        if (kind == reading(kind, ProxyReads.EXACT)) {
            greeting.add(NO_TOUCH);
        }
        if (use == Use.BLOCKING) {
            greeting.add(PROXY_CAPA);
        }
        List<byte[]> capas = use == Use.SHARED ? SHARED_READS_CAPAS : READS_CAPAS;
        greeting.add(use == Use.BLOCKING ? CLIENT_ID : capas.get((kind & READS) >> READS_SHIFT));
        if (as != null) {
            greeting.add(encode(List.of("TORC", "AS", as), StandardCharsets.ISO_8859_1));
        }
        return Collections.unmodifiableList(greeting);
    }

    /** Returns a kind with the properties that a client's commands can change taken from another. */
    static int withSessionOf(int kind, int other) {
        int session = RESP3 | -1 << DATABASE_SHIFT;
        return kind & ~session | other & (session | CONFIRMED_DELETES);
    }

    /** Returns the commands that turn an open connection into a kind from {@link #withSessionOf}. */
    static List<byte[]> change(int from, int to) {
        List<byte[]> commands = new ArrayList<>();
        if ((from & RESP3) != (to & RESP3)) {
            commands.add(command("HELLO", (to & RESP3) != 0 ? "3" : "2"));
        }
        if (from >> DATABASE_SHIFT != to >> DATABASE_SHIFT) {
            commands.add(command("SELECT", Integer.toString(to >> DATABASE_SHIFT)));
        }
        if ((from & CONFIRMED_DELETES) != (to & CONFIRMED_DELETES)) {
            commands.add(CLIENT_CAPA);
        }
        return commands;
    }

    static byte[] command(String... words) {
        return encode(List.of(words), StandardCharsets.UTF_8);
    }

    static byte[] encode(List<String> words, Charset charset) {
        return RespClient.encode(
                words.stream().map(word -> word.getBytes(charset)).toList());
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
}
