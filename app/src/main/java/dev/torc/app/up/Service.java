package dev.torc.app.up;

import dev.torc.app.process.Lifeline;
import dev.torc.app.process.Supervisor;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A manager, node or proxy that is started through the launcher, and whose log lines are passed on with its name. */
final class Service implements Supervisor.Child {
    /** Set by the launcher to its own path. */
    private static final String LAUNCHER = "TORC_LAUNCHER";

    private static final int LINES_KEPT = 5;

    /** With TLS, ZooKeeper logs each port probe as a failed handshake. */
    private static final Pattern ROUTINE = Pattern.compile("^\\S+ (\\S+ )?INFO |handshake with session 0x0$");

    private final String name;
    private final List<String> arguments;
    private final String javaOptions;
    private final Consumer<String> log;
    private final boolean isVerbose;
    private final Deque<String> lastLines = new ConcurrentLinkedDeque<>();

    Service(String name, List<String> arguments, String javaOptions, boolean isVerbose, Consumer<String> log) {
        this.name = name;
        this.arguments = arguments;
        this.javaOptions = javaOptions;
        this.isVerbose = isVerbose;
        this.log = log;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Process launch() throws IOException {
        String launcher = System.getenv(LAUNCHER);
        if (launcher == null) {
            throw new IOException("'up' must be started by the 'torc' script");
        }
        ProcessBuilder builder = Lifeline.attach(new ProcessBuilder(
                Stream.concat(Stream.of(launcher), arguments.stream()).toList()));
        builder.environment().put("TORC_NO_BUILD", "1");
        builder.environment().merge("TORC_JAVA_OPTS", javaOptions, (users, own) -> own + " " + users);
        Process process = builder.redirectErrorStream(true).start();
        Thread.ofPlatform().name("log-" + name).daemon().start(() -> forward(process));
        return process;
    }

    private void forward(Process process) {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                lastLines.add(line);
                if (lastLines.size() > LINES_KEPT) {
                    lastLines.poll();
                }
                if (isVerbose || !ROUTINE.matcher(line).find()) {
                    log.accept("[" + name + "] " + line);
                }
            }
        } catch (IOException e) {
            log.accept("The " + name + "'s log was cut off: " + e.getMessage());
        }
    }

    @Override
    public String lastLines() {
        return String.join("\n", lastLines);
    }
}
