package dev.torc.acceptance.matrix;

import dev.torc.acceptance.ssd.SsdValues;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** A {@code torc} command that runs on a thread of this process. */
final class Tool implements AutoCloseable {
    private final String line;
    private final StringWriter output = new StringWriter();
    private final Thread thread;
    private volatile int exitCode = -1;

    /** @param line the words after {@code torc}, written as {@link Step} describes */
    Tool(String line) throws ReflectiveOperationException {
        this.line = line;
        Constructor<?> root = Class.forName("dev.torc.app.TorcCommand").getDeclaredConstructor();
        root.setAccessible(true);
        PrintWriter out = new PrintWriter(output, true);
        CommandLine torc = new CommandLine(root.newInstance()).setOut(out).setErr(out);
        String[] words = Step.of(line).commands().getFirst().toArray(String[]::new);
        thread = Thread.ofPlatform().name("torc " + words[0]).daemon().start(() -> exitCode = torc.execute(words));
    }

    boolean hasEnded() {
        return !thread.isAlive();
    }

    /** Waits for the end, which must be a success, and returns what the command has printed. */
    String finish() {
        SsdValues.await(toString(), this::hasEnded);
        if (exitCode != 0) {
            throw new IllegalStateException(toString());
        }
        return output.toString();
    }

    /** Waits for a condition while the command runs. */
    void await(String what, Callable<Boolean> condition) {
        SsdValues.await(what, () -> {
            if (hasEnded()) {
                throw new IllegalStateException("ended before " + what + ": " + this);
            }
            return condition.call();
        });
    }

    @Override
    public void close() {
        thread.interrupt();
        SsdValues.await("the end of " + this, this::hasEnded);
    }

    @Override
    public String toString() {
        return "torc " + line
                + (hasEnded()
                        ? ", exit code " + exitCode + ": " + output.toString().replace('\n', ' ')
                        : "");
    }
}
