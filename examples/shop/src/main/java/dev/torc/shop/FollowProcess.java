package dev.torc.shop;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code torc follow --database URL --name shop --server ADDRESS rules.yml}, as a process beside the shop. */
final class FollowProcess implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LOOK = Duration.ofMillis(20);

    /** The time in the text of a source's marks: see docs/format/marks.md. */
    private static final Pattern TIME = Pattern.compile(" 0:\\d+:(\\d+)");

    private record Word(String text) implements ProtocolKeyword {
        @Override
        public byte[] getBytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }
    }

    private final RedisClient client;
    private final Process process;

    private FollowProcess(String database, String server) throws IOException {
        Path rules = Files.createTempFile("shop-rules-", ".yml");
        rules.toFile().deleteOnExit();
        try (InputStream in = Objects.requireNonNull(FollowProcess.class.getResourceAsStream("/rules.yml"))) {
            Files.copy(in, rules, StandardCopyOption.REPLACE_EXISTING);
        }
        List<String> line = new ArrayList<>(torc());
        line.addAll(List.of("follow", "--database", database, "--name", "shop", "--server", server));
        line.addAll(List.of("--quiet", rules.toString()));
        process = new ProcessBuilder(line)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        client = RedisClient.create(server);
    }

    /** Returns the words that stand for {@code torc}. They run the one on this example's class path. */
    private static List<String> torc() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        return List.of(
                java,
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "dev.torc.app.Main");
    }

    /** Starts a follower, and returns when it has caught up. */
    static FollowProcess start(String database, String server) throws IOException, InterruptedException {
        FollowProcess follower = new FollowProcess(database, server);
        try {
            follower.awaitWatermark();
            return follower;
        } catch (InterruptedException | RuntimeException e) {
            follower.close();
            throw e;
        }
    }

    /** Waits until the server has the invalidations of all commits before this moment. */
    void awaitWatermark() throws InterruptedException {
        long nowMs = System.currentTimeMillis();
        long endNs = System.nanoTime() + PATIENCE.toNanos();
        try (var connection = client.connect()) {
            while (watermarkMs(connection.sync()) <= nowMs) {
                if (process.waitFor(LOOK)) {
                    throw new IllegalStateException("torc follow has ended with code " + process.exitValue());
                }
                if (System.nanoTime() > endNs) {
                    throw new IllegalStateException("torc follow has not caught up in " + PATIENCE.toSeconds() + " s");
                }
            }
        }
    }

    private static long watermarkMs(RedisCommands<String, String> server) {
        List<Object> reply = server.dispatch(
                new Word("REGION"),
                new ArrayOutput<>(StringCodec.UTF8),
                new CommandArgs<>(StringCodec.UTF8).add("MARKS").add("database:shop"));
        Matcher time = TIME.matcher(String.valueOf(reply.get(2)));
        return time.find() ? Long.parseLong(time.group(1)) : 0;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        client.shutdown(Duration.ZERO, Duration.ofSeconds(1));
    }
}
