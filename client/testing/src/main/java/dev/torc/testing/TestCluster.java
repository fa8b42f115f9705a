package dev.torc.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A cluster of processes on this machine, to see how an application takes a failover. It is {@code torc cluster try
 * --processes}, with three managers. A node that is killed is started again.
 */
public final class TestCluster implements AutoCloseable {
    private static final int START_SECONDS_MAX = 120;

    private static final int FIRST_PORT_MIN = 20_000;

    /** The highest first port that keeps the managers' ports below those of outgoing connections. */
    private static final int FIRST_PORT_MAX = 22_000;

    /** The distance of the managers' ports from those of the nodes. */
    private static final int MANAGERS_ABOVE = 10_000;

    /** The managers' ports lie among so many that follow each other. */
    private static final int MANAGERS_SPAN = 23;

    private final int firstPort;
    private final int nodes;
    private final Path directory;
    private final Process process;

    private TestCluster(int shards, int replicas, int firstPort) throws IOException, InterruptedException {
        nodes = shards * (1 + replicas);
        this.firstPort = firstPort;
        directory = Files.createTempDirectory("torc-test-cluster");
        Path log = directory.resolve("log");
        List<String> line = new ArrayList<>(ServerCommand.find());
        line.addAll(List.of("cluster", "try", "--processes", "--port", Integer.toString(firstPort)));
        line.addAll(List.of("--shards", Integer.toString(shards), "--replicas", Integer.toString(replicas)));
        line.addAll(List.of("--dir", directory.resolve("data").toString()));
        process = ServerCommand.process(line).redirectOutput(log.toFile()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
        long end = System.nanoTime() + START_SECONDS_MAX * 1_000_000_000L;
        while (!Files.readString(log).contains("Ready after")) {
            if (!process.isAlive() || System.nanoTime() > end) {
                String said = Files.readString(log);
                close();
                throw new IllegalStateException("The cluster did not start: " + said);
            }
            Thread.sleep(50);
        }
    }

    /**
     * Starts a cluster, and returns when all its nodes serve.
     *
     * @param replicas of each shard
     * @throws IllegalStateException if no server is found or the cluster does not start; the message says why
     */
    public static TestCluster start(int shards, int replicas) {
        return Ports.startOnAny(() -> freePorts(shards * (1 + replicas)), port -> startAt(port, shards, replicas));
    }

    static TestCluster startAt(int firstPort, int shards, int replicas) {
        try {
            return new TestCluster(shards, replicas, firstPort);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the cluster started", e);
        }
    }

    static int freePorts(int count) {
        while (true) {
            int first = ThreadLocalRandom.current().nextInt(FIRST_PORT_MIN, FIRST_PORT_MAX);
            if (IntStream.range(first, first + count).allMatch(Ports::isFree)
                    && IntStream.range(first, first + MANAGERS_SPAN)
                            .allMatch(port -> Ports.isFree(port + MANAGERS_ABOVE))) {
                return first;
            }
        }
    }

    /** The addresses of all nodes. */
    public String[] uris() {
        return IntStream.range(firstPort, firstPort + nodes)
                .mapToObj(port -> "redis://127.0.0.1:" + port)
                .toArray(String[]::new);
    }

    /**
     * Kills the process of a shard's primary, as a crash would.
     *
     * @return its port
     */
    public int killPrimary() {
        for (int port = firstPort; port < firstPort + nodes; port++) {
            try {
                if (Resp.ask(port, "INFO replication").contains("role:master")) {
                    long pid = Arrays.stream(Resp.ask(port, "INFO server").split("\r\n", -1))
                            .filter(line -> line.startsWith("process_id:"))
                            .mapToLong(line -> Long.parseLong(line.substring("process_id:".length())))
                            .findFirst()
                            .orElseThrow();
                    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
                    return port;
                }
            } catch (IOException e) {
                // This node is down. Another one may be primary.
            }
        }
        throw new IllegalStateException("No node is primary just now");
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
        TestServer.delete(directory);
    }
}
