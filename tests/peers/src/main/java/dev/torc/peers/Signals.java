package dev.torc.peers;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Sends signals by the shell's own {@code kill}, because small systems have no program of that name. */
public final class Signals {
    private Signals() {}

    /**
     * Sends a signal to a process.
     *
     * @param name such as {@code STOP} or {@code CONT}
     * @throws IllegalStateException if the process has ended
     */
    public static void send(String name, long pid) {
        String line = "kill -s " + name + " " + pid;
        try {
            if (new ProcessBuilder("sh", "-c", line).start().onExit().join().exitValue() != 0) {
                throw new IllegalStateException(line + " has failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
