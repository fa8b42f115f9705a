package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import dev.torc.acceptance.TestedTorc;
import dev.torc.app.logging.Logging;
import dev.torc.peers.Effort;
import dev.torc.peers.Programs;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;

/**
 * Runs a main class in a JVM that has its own namespaces for network, processes and mounts.
 *
 * <p>Its network has no route out, and the machine's network and firewall are beyond its reach. The JVM is process 1,
 * so the kernel ends all its processes and removes their namespaces when it ends. It ends when the test's JVM does,
 * even after {@code kill -9}, because its standard input closes then.
 */
final class Sandbox {
    private static final List<String> UNSHARE =
            List.of("unshare", "--net", "--pid", "--fork", "--kill-child", "--mount-proc");

    /** Succeeds if the kernel has all that {@link Hosts} needs. */
    private static final String TRIAL = "mount -t tmpfs none /run && ip netns add host"
            + " && ip link add bridge0 type bridge && ip link add to1 type veth peer name eth0 netns host"
            + " && nft add table bridge partitions";

    private static final String FIGURES = "figures.md";

    private Sandbox() {}

    /** Skips the calling test unless this machine can make a sandbox. */
    static void require() throws IOException, InterruptedException {
        Programs.require("unshare", "util-linux");
        Programs.require("nsenter", "util-linux");
        Programs.require("ip", "iproute2");
        Programs.require("nft", "nftables");
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(List.of("sh", "-c", TRIAL));
        Process trial = new ProcessBuilder(command).redirectErrorStream(true).start();
        String refusal = new String(trial.getInputStream().readAllBytes()).strip();
        assumeTrue(trial.waitFor() == 0, "network namespaces need root and a kernel that allows them: " + refusal);
    }

    /**
     * Runs a class whose {@code main} calls {@link #enter}, and fails if it does. Its output is passed on.
     *
     * @return the figures of the run
     */
    static String run(Class<?> main, Path home, long seed, int rounds) throws IOException, InterruptedException {
        TestedTorc.command(List.of()); // trains the start-up cache, which needs the machine's list of free ports
        List<String> command = new ArrayList<>(UNSHARE);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-ea", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData"));
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        command.add("-Dtorc.brief=" + Effort.of(true, false));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(home.toString(), Long.toString(seed), Integer.toString(rounds)));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = process.inputReader()) {
            lines.lines().forEach(line -> {
                System.out.println(line);
                output.append(line).append('\n');
            });
            assertThat(process.waitFor())
                    .withFailMessage("-Dtorc.seed=%d fails; the logs are in %s%n%s", seed, home, output)
                    .isZero();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(home.resolve(FIGURES));
    }

    /**
     * Plays a run inside the sandbox, and ends the JVM.
     *
     * @param run returns its figures, or throws if a promise is broken
     */
    static void enter(Path home, Callable<String> run) {
        int status = 1;
        try {
            assertThat(ProcessHandle.current().pid())
                    .as("the sandbox's process")
                    .isOne();
            assertThat(Files.readAllLines(Path.of("/proc/net/route")))
                    .as("routes, below their heading")
                    .hasSizeLessThan(2);
            Thread.ofPlatform().daemon().start(Sandbox::endWithParent);
            ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAndStopAllAppenders();
            Logging.toFile(home.resolve("clients.log"));
            Files.writeString(home.resolve(FIGURES), run.call());
            status = 0;
        } catch (Exception | AssertionError e) {
            e.printStackTrace(System.out);
        } finally {
            System.out.flush();
            Runtime.getRuntime().halt(status);
        }
    }

    private static void endWithParent() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException _) {
            // The input has ended in another way.
        }
        Runtime.getRuntime().halt(1);
    }
}
