package dev.torc.proxy.resp;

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

    /** Returns the mode for the next command. */
    public ReplyMode next() {
        return switch (this) {
            case SKIP_NEXT -> SKIP_THIS;
            case SKIP_THIS -> ON;
            default -> this;
        };
    }
}
