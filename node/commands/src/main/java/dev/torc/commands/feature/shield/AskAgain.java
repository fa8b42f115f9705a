package dev.torc.commands.feature.shield;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The error that a proxy gets instead of a miss, while another client loads the key. See {@link ProxyReads}.
 *
 * @param afterMs the pause before the next attempt; 0 if a replica leaves the read to its primary
 * @param atMostMs how long a reader should wait in all
 */
public record AskAgain(long afterMs, long atMostMs) {
    public static final String CODE = "SHIELDWAIT";

    static final AskAgain AT_PRIMARY = new AskAgain(0, 0);

    private static final Pattern FORM = Pattern.compile(CODE + " (\\d{1,3}) (\\d{1,3})");

    /** Returns null for the text of any other error. */
    public static @Nullable AskAgain parse(String error) {
        Matcher parts = FORM.matcher(error);
        return parts.matches() ? new AskAgain(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2))) : null;
    }

    String text() {
        return CODE + " " + afterMs + " " + atMostMs;
    }
}
