package dev.torc.acceptance.differential;

import dev.torc.peers.Directories;
import dev.torc.peers.TestProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server in a process of its own, on a free port, in a fresh directory, with nothing saved to disk. */
public final class ProcessServer extends TestProcess implements ServerUnderTest {

    /** What the scripts rely on: DEBUG's subcommands, and commands that keep their places in INFO and SLOWLOG. */
    private static final List<String> SETTINGS = List.of(
            "--bind",
            HOST,
            "--save",
            "",
            "--appendonly",
            "no",
            "--enable-debug-command",
            "yes",
            "--daemonize",
            "no",
            // What Redis has by default, and Torc only if told so.
            "--maxmemory",
            "0");

    private final String name;
    private final Path directory;
    private final ProcessBuilder line;

    private ProcessServer(String name, Path directory, ProcessBuilder line) throws IOException {
        super(directory.resolve("server.log"));
        this.name = name;
        this.directory = directory;
        this.line = line;
        line.command().addAll(List.of("--port", Integer.toString(port), "--dir", directory.toString()));
        line.command().addAll(SETTINGS);
        restart();
    }

    /** Starts {@code ./torc server} with these settings. It lives for seconds, so it uses only the first compiler. */
    public static ProcessServer torc(String... settings) {
        List<String> command = new ArrayList<>(List.of("env", "TORC_JAVA_OPTS=-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(Servers.ROOT.resolve("torc").toString(), "server"));
        command.addAll(List.of(settings));
        return start("torc", Servers.ROOT, command.toArray(String[]::new));
    }

    /** {@code command} is what is typed before the settings: {@code redis-server}, or {@code ./torc server}. */
    static ProcessServer start(String name, Path workingDirectory, String... command) {
        try {
            Path directory = Files.createTempDirectory("torc-differential");
            return new ProcessServer(name, directory, new ProcessBuilder(command).directory(workingDirectory.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String host() {
        return HOST;
    }

    /** Kills the process, and starts another on the same port; what it held is gone. */
    public void restart() throws IOException {
        execute(line);
        awaitServing();
    }

    @Override
    public void close() {
        kill();
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
