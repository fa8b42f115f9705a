package dev.torc.transport.peer;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When a process encrypts the links that it opens with a {@link PeerKey}. Servers accept such links in every mode.
 *
 * <p>The variable {@code TORC_PEER_TLS} has the mode of a process, or the path of a file with it. The file lets a
 * supervisor end an upgrade without restarting anything: once it says {@code require} or is gone, that mode is final.
 */
public enum PeerTlsMode {
    OFF,
    /** Like {@link #PREFER}, except for loopback addresses. The default. */
    AUTO,
    /** Uses the link's configured certificates if there are any, and clear text if the server lacks the key. */
    PREFER,
    REQUIRE;

    public static final String VARIABLE = "TORC_PEER_TLS";

    private static final long REREAD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static String source = Objects.requireNonNullElse(System.getenv(VARIABLE), "auto");
    private static @Nullable PeerTlsMode known;
    private static long knownAtNanos;

    /** Takes this process's mode from a file, in place of the variable. */
    public static synchronized void follow(Path file) {
        source = file.toAbsolutePath().toString();
        known = null;
    }

    /** @throws IllegalArgumentException if the variable is invalid */
    public static synchronized PeerTlsMode ofProcess() {
        if (known == null || known != REQUIRE && System.nanoTime() - knownAtNanos > REREAD_NANOS) {
            known = source.startsWith("/") ? read(Path.of(source)) : named(source);
            knownAtNanos = System.nanoTime();
        }
        return known;
    }

    private static PeerTlsMode read(Path file) {
        try {
            return named(TextFile.read(file).utf8());
        } catch (IOException e) {
            // A passing failure, such as a lack of file descriptors, must not end an upgrade.
            return known == null || Files.notExists(file) ? REQUIRE : known;
        }
    }

    private static PeerTlsMode named(String text) {
        return Stream.of(values())
                .filter(mode -> mode.name().equalsIgnoreCase(text.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        VARIABLE + " '" + text.strip() + "' (expected: auto, prefer, require or off)"));
    }
}
