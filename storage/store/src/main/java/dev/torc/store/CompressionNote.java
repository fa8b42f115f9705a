package dev.torc.store;

import dev.torc.store.notes.Notes;

/**
 * Records in the data that it is compressed, and may not fit into memory otherwise. As one of the {@link Notes}, it
 * reaches every journal, snapshot, replica and migration target, whatever their settings. Older versions keep it and
 * ignore it. Thread-safe.
 */
public final class CompressionNote {
    /** The note's number if compression was turned off, but some values are still compressed. */
    public static final long LEFT_OVER = 1;

    /** The note's number while the primary compresses new values. */
    public static final long ON = 2;

    private final Keyspace keyspace;
    private volatile long number;
    private volatile boolean isInherited;

    CompressionNote(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    boolean isPresent() {
        return number != 0;
    }

    /** Whether the data came from another server that had compression on. */
    boolean isInherited() {
        return isInherited;
    }

    void setInherited(boolean to) {
        isInherited = to;
    }

    /** Called with all partitions locked, after the note has changed. */
    void changed(long to) {
        number = to;
        if (keyspace.isHeld(Keyspace.Hold.REPLICA)) {
            isInherited = to == ON;
        }
    }

    /** Brings the note up to date if this server may write to its journal. Takes the locks. */
    void update(boolean isOn) {
        if ((isOn || isInherited) && number == ON || !keyspace.mayDelete()) {
            return;
        }
        boolean hasValues = keyspace.sum(partition -> partition.compressed().keys) > 0;
        // Inherited data may fit for now, and later grow to the size that its source allowed.
        long wanted = isInherited || isOn && hasValues ? ON : hasValues ? LEFT_OVER : 0;
        if (wanted != number) {
            keyspace.runAllLocked(() -> {
                if (keyspace.mayDelete()) {
                    keyspace.note(0, Notes.COMPRESSION, wanted);
                }
            });
        }
    }
}
