package dev.torc.terminal;

import java.io.PrintWriter;
import java.util.function.Supplier;

/**
 * Prints a command's progress once a second, after the first two seconds. A terminal shows one line that is
 * overwritten. Other outputs get a new line each time.
 */
public final class ProgressLine {
    private static final long QUIET_NANOS = 2_000_000_000L;
    private static final long LOG_NANOS = 60_000_000_000L;
    private static final int BAR_WIDTH = 24;

    private final PrintWriter out;
    private final boolean shown;
    private final boolean terminal = Terminal.isInteractive();
    private final long startNanos = System.nanoTime();
    private long nextNanos = startNanos + QUIET_NANOS;
    private int lastWidth;
    private String loggedState = "";
    private long nextLogNanos = startNanos;

    /** @param shown false if the user wants no progress */
    public ProgressLine(PrintWriter out, boolean shown) {
        this.out = out;
        this.shown = shown;
    }

    /** Whether the next line is due, a second after the last one. */
    public boolean due() {
        long now = System.nanoTime();
        if (!shown || now < nextNanos) {
            return false;
        }
        nextNanos = now + 1_000_000_000L;
        return true;
    }

    /** Builds and shows a line if one is {@linkplain #due due}. */
    public void showIfDue(Supplier<String> line) {
        if (due()) {
            show(line.get());
        }
    }

    /**
     * Shows the status of a service that runs indefinitely. A log gets it at most once per minute, and only if
     * something has happened.
     *
     * @param state the facts of the line, without those that time alone changes
     */
    public void showStatus(String line, String state, long nowNanos) {
        if (terminal || !state.equals(loggedState) && nowNanos - nextLogNanos >= 0) {
            loggedState = state;
            nextLogNanos = nowNanos + LOG_NANOS;
            show(line);
        }
    }

    public void show(String line) {
        if (terminal) {
            out.print("\r" + line + " ".repeat(Math.max(0, lastWidth - line.length())));
            lastWidth = line.length();
        } else {
            out.println(line);
        }
        out.flush();
    }

    /** Clears the line before other output is printed. */
    public void end() {
        if (lastWidth > 0) {
            out.print("\r" + " ".repeat(lastWidth) + "\r");
            out.flush();
            lastWidth = 0;
        }
    }

    /** Returns a progress bar such as {@code [=====> ] 42 %}. */
    public static String bar(double fraction) {
        double clamped = Math.clamp(fraction, 0, 1);
        int filled = (int) (clamped * BAR_WIDTH);
        String head = filled < BAR_WIDTH ? ">" : "";
        return "[" + "=".repeat(filled) + head + " ".repeat(BAR_WIDTH - filled - head.length()) + "] "
                + String.format("%3d %%", (int) (clamped * 100));
    }
}
