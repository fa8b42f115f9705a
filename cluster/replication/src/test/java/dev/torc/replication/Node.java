package dev.torc.replication;

import dev.torc.commands.feature.server.DataDigest;
import dev.torc.memory.Memory;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A server that replicates. It can be restarted on the same port. */
final class Node extends RunningServer {
    static final class WithReplication implements TorcServer.Surroundings {
        @Override
        public ServerReplication replication(TorcServer server) {
            return new ReplicationNode(server);
        }
    }

    final Path home;
    final int port = port();
    private @Nullable TestClient client;

    Node(Path directory, String name, String... lines) throws IOException {
        this(directory, name, new WithReplication(), lines);
    }

    Node(Path directory, String name, TorcServer.Surroundings surroundings, String... lines) throws IOException {
        super(
                Files.createDirectories(directory.resolve(name)),
                surroundings,
                "repl-timeout 20",
                String.join("\n", lines));
        home = directory.resolve(name);
        client = connect();
    }

    @Override
    public void stop() {
        try (TestClient _ = client) {
            client = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        super.stop();
    }

    private TestClient connection() throws IOException {
        client = client != null ? client : connect();
        return client;
    }

    String ask(String command) throws IOException {
        return connection().ask(command);
    }

    String info(String field) throws IOException {
        return connection().info(field);
    }

    void follow(Node primary) throws IOException {
        ask("replicaof 127.0.0.1 " + primary.port);
    }

    boolean isLinked() throws IOException {
        return info("master_link_status").equals("up");
    }

    ReplicationNode replication() {
        return (ReplicationNode) server().state().replication();
    }

    /**
     * Returns a digest of all keys with their values and expiry times. Expired keys that are not freed yet count, too.
     */
    long digest() {
        Keyspace keyspace = server().state().keyspace();
        long[] sum = new long[1];
        keyspace.lockAll();
        try {
            for (int db = 0; db < keyspace.databases(); db++) {
                for (int p = 0; p < keyspace.partitions(); p++) {
                    int number = db;
                    keyspace.walks().forEach(keyspace.partition(p), db, Long.MIN_VALUE, record -> {
                        long layout = Record.layout(record);
                        long hash = 31L * number + Record.expireAtMs(record, layout);
                        sum[0] += mix(hash, Record.keyAddress(record, layout), Record.keyLength(layout));
                    });
                }
            }
            return 31 * sum[0]
                    + new DataDigest().ofEverything(keyspace, Long.MIN_VALUE).hashCode();
        } finally {
            keyspace.unlockAll();
        }
    }

    private static long mix(long seed, long address, int length) {
        long hash = seed * 0x9E3779B97F4A7C15L + length;
        for (int i = 0; i < length; i++) {
            hash = (hash ^ Memory.getByte(address + i)) * 0x100000001B3L;
        }
        return hash ^ hash >>> 29;
    }
}
