package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Counts with a program that prints its replies, notices and failures. */
final class CountingProgram extends Counting {
    private final Process process;
    private final Thread reader;

    /** @param ports of one server, or of a cluster's nodes */
    private CountingProgram(List<String> program, String key, boolean hearsNotices, List<Integer> ports)
            throws IOException {
        super(key);
        List<String> line = new ArrayList<>(program);
        line.addAll(List.of(key, Long.toString(TIMEOUT.toMillis()), hearsNotices ? "auto" : "disabled"));
        ports.forEach(port -> line.add(port.toString()));
        process = new ProcessBuilder(line).redirectErrorStream(true).start();
        reader = Thread.ofPlatform().start(() -> process.inputReader().lines().forEach(this::read));
    }

    /** @param usesReplicas the option {@code useReplicas} of a cluster's client */
    static Counting nodeRedis(Path npm, boolean usesReplicas, String key, boolean hearsNotices, List<Integer> ports)
            throws IOException {
        List<String> program =
                List.of("node", npm.resolve("count.js").toString(), usesReplicas ? "replicas" : "primaries");
        return new CountingProgram(program, key, hearsNotices, ports);
    }

    /** Skips the test without {@code TORC_REDIS_PY}. */
    static String python() {
        String python = Objects.requireNonNullElse(System.getenv("TORC_REDIS_PY"), "");
        Programs.require(!python.isEmpty(), "TORC_REDIS_PY names no Python with conda-forge's package redis-py");
        return python;
    }

    static Counting redisPy(String key, int db, List<Integer> ports) throws IOException {
        List<String> program = List.of(python(), "-u", "src/test/python/count.py", Integer.toString(db));
        return new CountingProgram(program, key, true, ports);
    }

    private void read(String line) {
        String[] words = line.split(" ", -1);
        switch (words[0]) {
            case "reply" -> replied(Long.parseLong(words[1]), Long.parseLong(words[2]));
            case "notice" -> notices.add(words[1]);
            default -> failures.add(line);
        }
    }

    @Override
    void finish() throws Exception {
        process.getOutputStream().close();
        TestCluster.await(key + " ends").until(() -> !reader.isAlive());
        assertThat(process.waitFor()).as("exit code after %s", failures).isZero();
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
    }
}
