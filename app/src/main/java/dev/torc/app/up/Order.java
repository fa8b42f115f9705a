package dev.torc.app.up;

import dev.torc.nodes.Work;
import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * An operator's decision, which a command passes to the running {@code torc up} through its directory. The command
 * creates an empty file, so root can do that for the service's user. The supervisor writes its answer, and then deletes
 * that file.
 */
enum Order {
    RECOVER,
    REJOIN;

    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(3);
    private static final long POLL_MS = 100;
    private static final String DONE = "+";

    private Path file(UpDirectory directory) {
        return directory.root().resolve("run/" + name().toLowerCase(Locale.ROOT));
    }

    private Path answerFile(UpDirectory directory) {
        return Path.of(file(directory) + ".answer");
    }

    /**
     * Returns what the supervisor has done.
     *
     * @throws IOException if it refuses or does not answer
     */
    String give(UpDirectory directory) throws IOException {
        Files.write(file(directory), new byte[0]);
        long startNs = System.nanoTime();
        while (isPending(directory)) {
            if (System.nanoTime() - startNs > PATIENCE_NS && Files.deleteIfExists(file(directory))) {
                throw new IOException("'torc up' does not answer; see its log");
            }
            Work.pause(POLL_MS, TimeUnit.MILLISECONDS);
        }
        if (Files.notExists(answerFile(directory))) {
            throw new IOException(
                    "'torc up' cannot write its answer. Check its log and the free space in " + directory.root());
        }
        String answer = TextFile.read(answerFile(directory)).utf8().strip();
        if (!answer.startsWith(DONE)) {
            throw new IOException(answer);
        }
        return answer.substring(DONE.length());
    }

    boolean isPending(UpDirectory directory) {
        return Files.exists(file(directory));
    }

    void confirm(UpDirectory directory, String what) throws IOException {
        refuse(directory, DONE + what);
    }

    /** Does nothing unless the order is pending. */
    void refuse(UpDirectory directory, String why) throws IOException {
        if (isPending(directory)) {
            Files.deleteIfExists(answerFile(directory));
            try {
                UpDirectory.write(answerFile(directory), why);
            } catch (IOException _) {
                // The command reports the missing answer. A full disk must not stop the machine.
            }
            Files.deleteIfExists(file(directory));
        }
    }
}
