package dev.torc.app.up;

import dev.torc.app.cluster.MachineProblems;
import dev.torc.terminal.Problem;
import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The supervisor's log, and its current problems, which {@code torc cluster status} reads from a file. Thread-safe. */
final class Notices {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS ");

    /** Takes the current problems whenever they change. */
    interface Board {
        void show(Collection<String> problems) throws IOException;
    }

    private final Board board;
    private final Consumer<String> output;
    private final Map<String, String> logged = new ConcurrentHashMap<>();
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();

    Notices(UpDirectory directory, Consumer<String> output) {
        this(problems -> UpDirectory.write(directory.problems(), MachineProblems.encode(problems)), output);
    }

    Notices(Board board, Consumer<String> output) {
        this.board = board;
        this.output = output;
    }

    /** Prints a line without a timestamp. */
    void print(String line) {
        output.accept(line);
    }

    void log(String line) {
        print(TIME.format(LocalDateTime.now(ZoneId.systemDefault())) + line);
    }

    /** Logs a line, unless it was the last one on its topic. */
    void once(String topic, String line) {
        if (!line.equals(logged.put(topic, line))) {
            log(line);
        }
    }

    void waitFor(String topic, String what) {
        once(topic, "Waiting for " + what);
    }

    /**
     * Records the current problem on a topic, and logs it if it is new.
     *
     * @param text null if there is no problem
     * @return whether that is a change
     */
    boolean problem(String topic, @Nullable String text) {
        boolean hasChanged = quietProblem(topic, text);
        if (hasChanged && text != null) {
            log(text);
        }
        return hasChanged;
    }

    /** Like {@link #problem} without the log line, for what happens during every start. */
    synchronized boolean quietProblem(String topic, @Nullable String text) {
        if (Objects.equals(text, text == null ? problems.remove(topic) : problems.put(topic, text))) {
            return false;
        }
        try {
            board.show(problems.values());
        } catch (IOException e) {
            once("problems", "'torc cluster status' cannot show this machine's problems: " + Problem.of(e));
        }
        return true;
    }

    /** @param reason why a part has rejected its changed files, or an empty text if it has not */
    void rejectedFiles(Part part, String reason) {
        problem(
                "reload of " + part,
                reason.isEmpty()
                        ? null
                        : "The " + part + " keeps its previous passwords and peers until this is fixed: " + reason);
    }

    int problemCount() {
        return problems.size();
    }
}
