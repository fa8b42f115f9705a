package dev.torc.acceptance.differential;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.torc.peers.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where the oracle and the server under test come from. */
final class Servers {
    /** Tests run in their module's directory. */
    static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final String SERVER = System.getProperty("torc.differential.server", "torc");

    private static final Pattern VERSION = Pattern.compile("v=(\\d+\\.\\d+)");

    private Servers() {}

    /** A redis-server; see {@link Programs#require}. */
    static ProcessServer oracle() {
        Programs.require("redis-server", "redis-server");
        return ProcessServer.start("redis-server", ROOT, "redis-server");
    }

    /**
     * A newer redis-server, which the environment variable {@code TORC_NEWER_REDIS} leads to. Skips the test without
     * one.
     *
     * @param version the least that will do, {@code 8.6}
     */
    static ProcessServer newerRedis(String version) {
        String program = System.getenv("TORC_NEWER_REDIS");
        Programs.require(
                program != null
                        && Runtime.Version.parse(versionOf(program)).compareTo(Runtime.Version.parse(version)) >= 0,
                "TORC_NEWER_REDIS is not the path of a redis-server " + version + " or newer");
        return ProcessServer.start("redis-server " + version, ROOT, Objects.requireNonNull(program));
    }

    private static String versionOf(String program) {
        try {
            Process process = new ProcessBuilder(program, "--version").start();
            Matcher version =
                    VERSION.matcher(new String(process.getInputStream().readAllBytes(), US_ASCII));
            return version.find() ? version.group(1) : "0";
        } catch (IOException e) {
            throw new UncheckedIOException("TORC_NEWER_REDIS", e);
        }
    }

    /** By the system property {@code torc.differential.server}. */
    static ServerUnderTest underTest() {
        return switch (SERVER) {
            case "redis" -> ProcessServer.start("redis-server under test", ROOT, "redis-server");
            case "torc" ->
                ProcessServer.start("torc", ROOT, ROOT.resolve("torc").toString(), "server");
            default -> running(SERVER);
        };
    }

    /** A server that somebody else started and will stop. */
    private static ServerUnderTest running(String address) {
        int colon = address.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException(
                    "torc.differential.server " + address + " (expected: redis, torc or host:port)");
        }
        String host = address.substring(0, colon);
        int port = Integer.parseInt(address.substring(colon + 1));
        return new ServerUnderTest() {
            @Override
            public String name() {
                return address;
            }

            @Override
            public String host() {
                return host;
            }

            @Override
            public int port() {
                return port;
            }

            @Override
            public void close() {}
        };
    }
}
