package dev.torc.settings;

import java.util.List;

/**
 * Thrown for settings that the server cannot start with. The message is ready for standard error: the problem, then the
 * line with its number or the option if one is to blame, then the reason.
 */
public final class SettingsException extends RuntimeException {
    private static final String TITLE = "Torc cannot start with these settings.\n";

    private static final int SHOWN_MAX = 50;

    private final String reason;

    /** Reports a problem of the settings as a whole. */
    public SettingsException(String reason) {
        this(TITLE + reason, reason);
    }

    private SettingsException(String message, String reason) {
        super(message);
        this.reason = reason;
    }

    /** @param problems each a line as it was given, and below it what is wrong with it */
    static SettingsException ofLines(List<String> problems) {
        List<String> shown = problems.subList(0, Math.min(problems.size(), SHOWN_MAX));
        String more = problems.size() > SHOWN_MAX ? "\nand " + (problems.size() - SHOWN_MAX) + " more" : "";
        String last = problems.getLast();
        return new SettingsException(
                TITLE + String.join("\n", shown) + more, last.substring(last.lastIndexOf('\n') + 1));
    }

    /** Returns the message's last line. */
    public String reason() {
        return reason;
    }
}
