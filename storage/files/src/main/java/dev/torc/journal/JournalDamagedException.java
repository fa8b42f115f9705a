package dev.torc.journal;

import java.io.IOException;

/**
 * A file of the journal is damaged. A retry does not help. The rest of the file must not be used, because it may not
 * follow.
 */
public final class JournalDamagedException extends IOException {
    private final String file;
    private final long offset;

    JournalDamagedException(String file, long offset, String what) {
        super("journal file '" + file + "', offset " + offset + ": " + what);
        this.file = file;
        this.offset = offset;
    }

    public String file() {
        return file;
    }

    /** Returns the offset of the damage in the file. */
    public long offset() {
        return offset;
    }
}
