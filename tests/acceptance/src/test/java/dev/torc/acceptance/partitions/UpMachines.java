package dev.torc.acceptance.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Machines that run the shell lines of docs/operations.md verbatim, from an unpacked archive. Each has a network
 * namespace, a host name, and its own /etc/torc and /var/lib/torc.
 */
final class UpMachines {
    final Hosts hosts;
    private final Path home;
    private final Map<String, Process> running = new HashMap<>();

    UpMachines(Path home, List<String> names) throws IOException {
        this.home = home;
        hosts = new Hosts(home, "clients", names);
        Files.createDirectories(home.resolve("etc/torc"));
        Files.writeString(
                home.resolve("etc/hosts"),
                names.stream()
                        .map(name -> hosts.address(name) + " " + name + ".example\n")
                        .collect(Collectors.joining("", "127.0.0.1 localhost\n", "")));
        // Only the sandbox sees these mounts.
        Hosts.run("", List.of("sh", "-ec", """
                mkdir /run/etc && cp -a /etc/. /run/etc && cp -R --remove-destination "$0/etc/." /run/etc
                mount --bind /run/etc /etc && mount -t tmpfs none /var/lib && mkdir /var/lib/torc
                """, home.toString()));
    }

    /** Returns the first line of the manual that contains a text. */
    static String manual(String part) throws IOException {
        return Files.readAllLines(Project.ROOT.resolve("docs/operations.md")).stream()
                .filter(line -> line.contains(part) && !line.contains("`"))
                .findFirst()
                .orElseThrow();
    }

    private ProcessBuilder shell(String host, String line) throws IOException {
        List<String> command = List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" /var/lib/torc && " + line,
                Files.createDirectories(disk(host)).toString());
        ProcessBuilder builder = new ProcessBuilder(Hosts.on(host, command))
                .directory(home.toFile())
                .redirectErrorStream(true);
        builder.environment().merge("PATH", home.resolve("torc").toString(), (old, own) -> own + ":" + old);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return builder;
    }

    Path disk(String host) {
        return home.resolve(host);
    }

    /** Runs a line to its end, and returns its output. */
    String run(String host, String line) throws IOException, InterruptedException {
        Process process = shell(host, "timeout 240 sh -c '" + line.replace("'", "'\\''") + "'")
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s%n%s", line, output).isZero();
        return output;
    }

    void start(String host, String line) throws IOException {
        Time.tell(host + ": " + line);
        if (Files.exists(hosts.log(host))) {
            Files.move(hosts.log(host), home.resolve(host + "-" + Time.nowNs() + ".log"));
        }
        running.put(
                host,
                shell(host, "exec " + line + " --verbose")
                        .redirectOutput(hosts.log(host).toFile())
                        .start());
    }

    void awaitLine(String host, String text) throws InterruptedException {
        hosts.await(
                host + " says '" + text + "'",
                () -> Files.readString(hosts.log(host)).contains(text));
    }

    List<ProcessHandle> children(String host) {
        return running.get(host).children().toList();
    }

    /** Kills all processes of a machine. */
    void crash(String host) throws InterruptedException {
        Time.tell(host + " crashes");
        end(
                List.of(host),
                supervisor -> Stream.concat(Stream.of(supervisor), supervisor.descendants())
                        .toList()
                        .forEach(ProcessHandle::destroyForcibly));
    }

    /** Signals supervisors, and waits until they and their children have exited. */
    void end(List<String> names, Consumer<ProcessHandle> signal) throws InterruptedException {
        List<ProcessHandle> supervisors =
                names.stream().map(running::remove).map(Process::toHandle).toList();
        List<ProcessHandle> all = supervisors.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .toList();
        supervisors.forEach(signal);
        // This JVM is process 1 and reaps no orphans. Those that have exited have no command line.
        hosts.await(
                "all processes of " + names + " have exited",
                () -> all.stream().allMatch(each -> each.info().command().isEmpty()));
    }
}
