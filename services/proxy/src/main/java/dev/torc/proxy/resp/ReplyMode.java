package dev.torc.proxy.resp;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The modes of CLIENT REPLY. */
public enum ReplyMode {
    ON,
    OFF,
    /** The next command gets no reply. */
    SKIP_NEXT,
    /** The current command gets no reply. */
    SKIP_THIS;

    public boolean isMuted() {
        return this == OFF || this == SKIP_THIS;
    }

    /** Returns the mode after CLIENT REPLY with this argument, or null if the argument is invalid. */
    public @Nullable ReplyMode after(String argument) {
        return switch (argument.toLowerCase(Locale.ROOT)) {
            case "on" -> ON;
            case "off" -> OFF;
            case "skip" -> this == OFF ? OFF : SKIP_NEXT;
            default -> null;
        };
    }

    /** Returns the mode for the next command. */
    public ReplyMode next() {
        return switch (this) {
            case SKIP_NEXT -> SKIP_THIS;
            case SKIP_THIS -> ON;
            default -> this;
        };
    }
}
