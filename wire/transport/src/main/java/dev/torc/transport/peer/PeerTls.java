package dev.torc.transport.peer;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS between the processes of a cluster, with the {@link PeerKey} of its password.
 *
 * <p>A node serves clients and peers on the same port, with or without TLS for clients. So a peer asks first:
 *
 * <pre>
 * peer:  &#64;STARTTLS torc-peer/0123...CRLF    the name of its key, alone in the first packet
 * node:  +OK CRLF                           TLS 1.3 follows
 *        or -ERR ... CRLF                   the node lacks that key, and took the line for a command
 * </pre>
 *
 * @param passwords returns all that are accepted. The first is for the links that this process opens
 */
public record PeerTls(Supplier<List<String>> passwords, Supplier<PeerTlsMode> mode) {
    private static final Supplier<PeerTlsMode> OF_PROCESS = PeerTlsMode::ofProcess;
    private static final String COMMAND = "@STARTTLS ";

    /** For a process without a cluster password. */
    public static final PeerTls NONE = of(null);

    public static final int REQUEST_BYTES = COMMAND.length() + PeerKey.NAME_LENGTH + 2;

    /** Explains why a link in the mode {@code require} is not opened. */
    public static final String REFUSED = "it has another cluster password, or runs a version before 1.3.0";

    /** What a link asks its server for. */
    public record Request(PeerKey key, boolean isRequired) {
        public byte[] encode() {
            return line(key).getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** Unlike a lambda, it makes settings with the same password equal. */
    private record Fixed(List<String> get) implements Supplier<List<String>> {
        @Override
        public String toString() {
            return "a password";
        }
    }

    private record InFile(Path file, String first) implements Supplier<List<String>> {
        @Override
        public List<String> get() {
            try {
                return List.of(Files.isRegularFile(file) ? TextFile.password(file) : first);
            } catch (IOException _) {
                return List.of(first);
            }
        }

        @Override
        public String toString() {
            return file.toString();
        }
    }

    /**
     * Follows a password file through a rotation, for a process that runs for long and is not told to reload.
     *
     * @param first what the file had at the start, which stays in use if it is a pipe
     */
    public static PeerTls following(@Nullable Path file, @Nullable String first) {
        return file == null || first == null ? of(first) : accepting(new InFile(file, first));
    }

    /** @param password null or empty for none */
    public static PeerTls of(@Nullable String password) {
        return accepting(new Fixed(password == null ? List.of() : List.of(password)));
    }

    public static PeerTls accepting(Supplier<List<String>> passwords) {
        return new PeerTls(passwords, OF_PROCESS);
    }

    /** Returns these keys with a mode other than the process's. */
    public PeerTls in(PeerTlsMode other) {
        return new PeerTls(passwords, () -> other);
    }

    public boolean hasKey() {
        return !passwords.get().stream().allMatch(String::isEmpty);
    }

    public List<PeerKey> keys() {
        return passwords.get().stream()
                .filter(password -> !password.isEmpty())
                .map(PeerKey::of)
                .toList();
    }

    /**
     * Returns null if a link does without the key.
     *
     * @param hasCertificates whether the link would otherwise use TLS with configured files
     */
    public @Nullable Request requestTo(InetSocketAddress server, boolean hasCertificates) {
        if (!hasKey()) {
            return null;
        }
        PeerTlsMode now = mode.get();
        boolean asks = switch (now) {
            case OFF -> false;
            case AUTO ->
                !hasCertificates
                        && (server.isUnresolved() || !server.getAddress().isLoopbackAddress());
            case PREFER -> !hasCertificates;
            case REQUIRE -> true;
        };
        return asks ? new Request(keys().getFirst(), now == PeerTlsMode.REQUIRE) : null;
    }

    /** Returns the accepted key that a connection's first bytes ask for, or null. */
    public @Nullable PeerKey requestedBy(byte[] input) {
        String text = new String(input, StandardCharsets.ISO_8859_1);
        return text.startsWith(COMMAND)
                ? keys().stream()
                        .filter(key -> line(key).equals(text))
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private static String line(PeerKey key) {
        return COMMAND + key.name() + "\r\n";
    }
}
