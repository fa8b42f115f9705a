package dev.torc.app.cluster;

import dev.torc.app.process.Lifeline;
import dev.torc.app.process.Supervisor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A manager or node of a {@link TryPlan}, in a process of its own. */
record SupervisedPart(Supervisor supervisor) implements TryPart {
    private static final int LINES_SHOWN = 5;

    static SupervisedPart start(TryPlan plan, String name, Consumer<String> news) throws IOException {
        return new SupervisedPart(new Supervisor(new Child(plan, name), news));
    }

    @Override
    public void close() {
        supervisor.close();
    }

    private record Child(TryPlan plan, String name) implements Supervisor.Child {
        @Override
        public Process launch() throws IOException {
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(option -> !option.startsWith("-Xm") && !option.startsWith("-agentlib"))
                    .forEach(command::add);
            command.addAll(List.of("-Xmx96m", "-Xms8m", "-Xss512k", "-XX:TieredStopAtLevel=1"));
            command.addAll(List.of("-cp", System.getProperty("java.class.path"), TryProcess.class.getName(), name));
            command.addAll(plan.arguments());
            Path errors = Files.createDirectories(plan.directory(name)).resolve("errors.log");
            return Lifeline.attach(new ProcessBuilder(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(errors.toFile()))
                    .start();
        }

        @Override
        public String lastLines() throws IOException {
            Path errors = plan.directory(name).resolve("errors.log");
            List<String> lines =
                    Files.readAllLines(Files.size(errors) > 0 ? errors : errors.resolveSibling("torc.log"));
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size()));
        }
    }
}
