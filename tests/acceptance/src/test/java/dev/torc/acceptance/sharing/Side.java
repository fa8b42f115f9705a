package dev.torc.acceptance.sharing;

import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.server.TorcServer;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import org.awaitility.Awaitility;

/** A connection whose keys lie in every second partition. So each has neighbours that the other side uses. */
final class Side {
    private static final String VALUE = "v".repeat(100);

    /**
     * The cache's size sets the steps in which partitions add to the total of memory. These values make a step 8 KB.
     * Smaller steps come so often that they look like sharing. In a large cache a step is 256 KB.
     */
    private static final String FILLING_VALUE = "v".repeat(500);

    /** A value that takes pages of its own. */
    private static final String LARGE_VALUE = "v".repeat(70_000);

    private static final int PIPELINE = 500;

    private final Keyspace keyspace;
    private final int parity;
    private final RespClient client;
    private int names;

    Side(TorcServer server, int parity) throws IOException {
        this.keyspace = server.state().keyspace();
        this.parity = parity;
        Socket socket = new Socket("127.0.0.1", server.port());
        socket.setTcpNoDelay(true);
        client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
        client.onPush(_ -> {});
        client.call("PING");
    }

    /** Returns a new hash tag of one of this side's partitions. */
    String nextHashTag() {
        try (Arena arena = Arena.ofConfined()) {
            while (true) {
                String tag = "{" + names++ + "}";
                long hash = keyspace.hasher().hash(arena.allocateFrom(tag).address(), tag.length());
                if (keyspace.partitionOf(hash).number() % 2 == parity) {
                    return tag;
                }
            }
        }
    }

    /**
     * Plays commands, and fails at an error. {@code &} joins those of a pipeline, and {@code ;} waits for the replies.
     * {@code $token} is the lease that the last reply has granted, and {@code ~} is a space within a word.
     */
    void play(String line) throws IOException {
        RespValue last = null;
        for (String pipeline : line.split(" ; ", -1)) {
            String[] commands = pipeline.split(" & ", -1);
            for (String command : commands) {
                String[] words = command.split(" ", -1);
                for (int i = 0; i < words.length; i++) {
                    words[i] = switch (words[i]) {
                        case "$value" -> VALUE;
                        case "$large" -> LARGE_VALUE;
                        case "$token" ->
                            last.item(1).isNull() ? "1" : last.item(1).text();
                        default -> words[i].replace('~', ' ');
                    };
                }
                client.send(words);
            }
            for (int i = 0; i < commands.length; i++) {
                last = client.receive().orThrow();
            }
        }
    }

    void call(String... words) throws IOException {
        client.call(words);
    }

    /** Sets new keys in all partitions. */
    void fill(int keys) throws IOException {
        for (int i = 1; i <= keys; i++) {
            client.send("SET", "fill:" + keys + ":" + i, FILLING_VALUE);
            if (i % PIPELINE == 0) {
                client.call("PING");
            }
        }
    }

    long info(String field) throws IOException {
        return client.call("INFO")
                .text()
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
                .findFirst()
                .orElseThrow();
    }

    void awaitInfo(String... parts) {
        Awaitility.await("INFO with " + Arrays.toString(parts))
                .atMost(Duration.ofMinutes(3))
                .until(() -> Arrays.stream(parts).allMatch(client.call("INFO").text()::contains));
    }
}
