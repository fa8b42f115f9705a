package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.ssd.SsdValues;
import dev.torc.app.process.ReplicatedServer;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.server.TorcServer;
import dev.torc.settings.Settings;
import dev.torc.store.Keyspace;
import dev.torc.store.Keyspace.Hold;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.store.types.OpaqueTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server in this process with a folder of its own. Any thread may send it commands. */
final class Server implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final int REPLY_MS = 120_000;

    private static final List<Integer> DATABASES = List.of(0, 1, 2, Attribute.OTHER_DATABASE, Attribute.WHOLE_DATABASE);

    final Path folder;
    final int port = FreePort.find();
    private final boolean hasSsd;
    private final String settings;
    private TorcServer server;
    private RespConnection connection;

    /** @param lines of redis.conf */
    Server(Path folder, Form form, String... lines) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.hasSsd = form == Form.ON_SSD;
        String ssd = "ssd-dir " + Files.createDirectories(folder.resolve("ssd")) + "\nssd-size 256mb\nssd-min-value 1";
        settings = String.join(
                "\n",
                "bind " + HOST,
                "port " + port,
                "admin-port 0",
                "event-loops 1",
                "save \"\"",
                "appendfsync no",
                "auto-aof-rewrite-percentage 0",
                "enable-debug-command yes",
                "replica-ack-timeout " + REPLY_MS, // a busy machine must not cause UNCERTAIN, which ends a connection
                "cluster-whole-databases " + (Attribute.WHOLE_DATABASE + 1 - WholeDatabases.FIRST),
                "maxmemory 0",
                "maxmemory-policy allkeys-lru",
                "maxmemory-spared-keys " + Attribute.SPARED + "*",
                hasSsd ? ssd : "",
                form == Form.COMPRESSED ? "compression forced" : "",
                String.join("\n", lines));
        server = started(false);
        connection = new RespConnection(HOST, port, REPLY_MS);
    }

    private TorcServer started(boolean isShortOfMemory) throws IOException {
        Settings loaded = new Settings(folder.toString());
        String pressure = "\nmaxmemory 1" + (hasSsd ? "" : "\nmaxmemory-policy noeviction");
        loaded.load(settings + (isShortOfMemory ? pressure : ""), pattern -> "", name -> true);
        TorcServer next = new TorcServer(loaded, RunningServer.COMMANDS, new ReplicatedServer());
        // An SSD needs a policy that evicts. The hold keeps it from rightly evicting everything after the load.
        next.state().keyspace().hold(Hold.HANDOVER, isShortOfMemory && hasSsd);
        try {
            next.start();
            return next;
        } catch (IOException e) {
            next.close();
            throw e;
        }
    }

    /** Restarts with no room for any data. The load must keep everything, and move strings to an SSD as they come. */
    synchronized void restart() throws IOException {
        close();
        server = started(true);
        connection = new RespConnection(HOST, port, REPLY_MS);
        endPressure();
        keyspace().hold(Hold.HANDOVER, false);
    }

    /** Lifts the memory limit under which the server has loaded its data. */
    void endPressure() {
        if (hasSsd) {
            assertThat(Long.parseLong(info("ssd", "ssd_keys")))
                    .as("values that the load has moved")
                    .isPositive();
        }
        expect("CONFIG SET maxmemory 0 maxmemory-policy allkeys-lru");
    }

    /** Waits until INVALIDATE MATCH has deleted the keys of all patterns that contain this text. */
    void awaitPatterns(String part) {
        SsdValues.await(
                "the end of INVALIDATE MATCH",
                () -> expect("INVALIDATE STATUS").items().getLast().items().stream()
                        .noneMatch(walk -> walk.items().get(1).text().contains(part)));
    }

    String address() {
        return HOST + ":" + port;
    }

    Keyspace keyspace() {
        return server.state().keyspace();
    }

    synchronized List<RespReply> call(List<List<String>> commands) {
        List<RespReply> replies = connection.callAll(commands);
        if (!replies.isEmpty() && replies.getLast().kind() == RespReply.CLOSED) {
            List<RespReply> answered = replies.stream()
                    .takeWhile(reply -> reply.kind() != RespReply.CLOSED)
                    .toList();
            throw new IllegalStateException("the server closed the connection at %s, after the reply %s"
                    .formatted(commands.get(answered.size()).getFirst(), answered.isEmpty() ? "" : answered.getLast()));
        }
        return replies;
    }

    /** Sends commands, written as {@link Step} describes, and returns the last reply. An error fails the path. */
    RespReply expect(String commands) {
        return expect(Step.of(commands).commands());
    }

    RespReply expect(List<List<String>> commands) {
        List<RespReply> replies = call(commands);
        for (int i = 0; i < replies.size(); i++) {
            RespReply reply = replies.get(i);
            if (reply.isError() || reply.kind() == RespReply.BROKEN) {
                throw new IllegalStateException(
                        commands.get(i).stream().limit(3).toList() + ": " + reply);
            }
        }
        return replies.getLast();
    }

    /** Returns a field of INFO, or the empty text if there is no such field. */
    String info(String section, String field) {
        return expect("INFO " + section)
                .text()
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }

    void await(String section, String field, String value) {
        SsdValues.await(field + ":" + value, () -> info(section, field).equals(value));
    }

    /** Returns all keys that SCAN with these options finds, each behind its database's number and a blank. */
    List<String> keys(String options) {
        List<String> keys = new ArrayList<>();
        for (int database : DATABASES) {
            String cursor = "0";
            do {
                RespReply reply = expect("SELECT " + database + "; SCAN " + cursor + " COUNT 10000 " + options);
                cursor = reply.items().getFirst().text();
                reply.items().getLast().items().forEach(key -> keys.add(database + " " + key.text()));
            } while (!cursor.equals("0"));
        }
        return keys.stream().distinct().toList();
    }

    /**
     * Moves all strings to the SSD, but for empty and spared ones, and waits until INFO counts them there. While
     * writers are paused, a server that is short of memory moves values and deletes no key.
     */
    void moveStringsToSsd() {
        expect("CLIENT PAUSE " + REPLY_MS + " WRITE");
        List<List<String>> lengths = new ArrayList<>();
        for (String key : keys("TYPE string")) {
            if (!key.contains(Attribute.SPARED)) {
                lengths.addAll(
                        Step.of("SELECT " + key.replace(" ", "; STRLEN ")).commands());
            }
        }
        long strings = call(lengths).stream()
                .filter(reply -> reply.kind() == ':' && !reply.text().equals("0"))
                .count();
        long values = strings
                + OpaqueTypes.ALL.stream()
                        .flatMap(type -> keys("TYPE " + type.name()).stream())
                        .filter(key -> !key.contains(Attribute.SPARED))
                        .count();
        expect("CONFIG SET maxmemory 1");
        SsdValues.await(values + " values on the SSD", () -> Long.parseLong(info("ssd", "ssd_keys")) >= values);
        expect("CONFIG SET maxmemory 0; CLIENT UNPAUSE");
    }

    /** Lets the server evict all that it may. */
    void evict() {
        expect("CONFIG SET maxmemory 1");
        SsdValues.await("eviction", () -> keys("").stream().allMatch(key -> key.contains(Attribute.SPARED)));
        expect("CONFIG SET maxmemory 0");
    }

    @Override
    public void close() {
        connection.close();
        server.close();
    }
}
