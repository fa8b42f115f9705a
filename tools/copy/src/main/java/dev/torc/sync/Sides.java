package dev.torc.sync;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the addresses and passwords of source and target. */
final class Sides {
    @Option(
            names = "--from",
            paramLabel = "URL",
            defaultValue = "${env:TORC_SYNC_FROM}",
            description = {
                "the source: redis://HOST:PORT, rediss:// for TLS; of a cluster, any node;",
                "redis-sentinel://HOST:PORT/GROUP for a group that Sentinel watches.",
                "A URL with a password belongs into the variable TORC_SYNC_FROM: others see options"
            })
    private @Nullable String from;

    @Option(
            names = "--to",
            paramLabel = "URL",
            defaultValue = "${env:TORC_SYNC_TO}",
            description = "the target, in the same form, or in TORC_SYNC_TO")
    private @Nullable String to;

    @Option(
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "its first line is the source's password")
    private @Nullable Path fromPassword;

    @Option(names = "--to-password-file", paramLabel = "FILE", description = "its first line is the target's password")
    private @Nullable Path toPassword;

    @Option(
            names = "--from-tls-trusted",
            paramLabel = "FILE",
            description = "PEM file with the certificates to know the source by, for TLS")
    private @Nullable Path fromTrusted;

    @Option(
            names = "--from-tls-keys",
            paramLabel = "FILE",
            description = "PEM file with a certificate and its key, if the source wants one")
    private @Nullable Path fromKeys;

    @Option(names = "--to-tls-trusted", paramLabel = "FILE", description = "the same for the target")
    private @Nullable Path toTrusted;

    @Option(names = "--to-tls-keys", paramLabel = "FILE", description = "the same for the target")
    private @Nullable Path toKeys;

    /** The source or the target. */
    record Side(Address address, NodeAccess access, AskedOwners owners) {
        Side(Address address, NodeAccess access) {
            this(address, access, newOwners(address, access));
        }

        /** Returns a new object, because each thread needs its own. */
        AskedOwners newOwners() {
            return newOwners(address, access);
        }

        private static AskedOwners newOwners(Address address, NodeAccess access) {
            return new AskedOwners(access, address.host(), address.port(), address.group());
        }
    }

    Side from(Terminal terminal) throws IOException {
        return side(terminal, "--from", from, fromPassword, fromKeys, fromTrusted);
    }

    Side to(Terminal terminal) throws IOException {
        return side(terminal, "--to", to, toPassword, toKeys, toTrusted);
    }

    private static Side side(
            Terminal terminal,
            String option,
            @Nullable String url,
            @Nullable Path passwordFile,
            @Nullable Path keys,
            @Nullable Path trusted)
            throws IOException {
        if (url == null || url.isEmpty()) {
            throw terminal.wrongOption(option + " is missing (expected: redis://HOST:PORT)");
        }
        Address address;
        try {
            address = Address.parse(url);
        } catch (IllegalArgumentException e) {
            throw terminal.wrongOption(option + " " + e.getMessage());
        }
        if (address.isEncrypted() && trusted == null) {
            throw terminal.wrongOption(option + "-tls-trusted is missing (expected: with rediss://, a PEM file with the"
                    + " certificates to know the server by)");
        }
        NodeAccess files = NodeAccess.of(passwordFile, keys, trusted);
        NodeAccess access = new NodeAccess(
                files.password() == null ? address.password() : files.password(), files.tls(), address.user());
        return new Side(address, access);
    }
}
