package dev.torc.commands.call.environment;

import dev.torc.commands.call.client.ClientConnection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Snapshots and the journal, as commands see them. Any thread. */
public interface Persistence {
    /**
     * Options of DEBUG RELOAD. NOSAVE loads the existing file instead of saving first, NOFLUSH keeps the current keys,
     * MERGE allows the file to have some of them.
     */
    enum ReloadOption {
        NOSAVE,
        NOFLUSH,
        MERGE
    }

    /** The answer to a request for a job in the background. */
    enum Answer {
        STARTED,
        SCHEDULED,
        /** A job of the same kind is running. */
        RUNNING_ALREADY,
        /** A job of another kind is running. */
        BUSY,
        /** The job cannot run; the log says why. */
        IMPOSSIBLE
    }

    /** What BGSAVE CANCEL has found. */
    enum Cancelled {
        RUNNING,
        SCHEDULED,
        NOTHING
    }

    /** Progress of a load. */
    record Loading(long startedMs, long bytesTotal, long bytesLoaded) {}

    /** The current or last job that writes a file in the background. Times are Unix milliseconds. */
    record Job(boolean running, long startedMs, boolean lastFailed, long lastSeconds, long begun) {}

    /** Progress of the current snapshot; zeros if there is none. */
    record Progress(long keysDone, long keysTotal, long bufferBytesMax) {}

    record JournalState(String refusal, long bytes, long baseBytes, long unwrittenBytes, long unsyncedBytes) {}

    /** SAVE: writes a snapshot to {@code dbfilename}. Returns when it is on the disk, or false if it failed. */
    boolean save();

    /** BGSAVE. */
    Answer saveInBackground(boolean schedule);

    /** Gives up the snapshot that is taken in the background, or else the one that is scheduled. */
    Cancelled cancelSave();

    /**
     * Called after FLUSHALL, perhaps with partitions locked. Cancels a snapshot in the background that still has the
     * old data. If there are {@code save} points, it takes a new snapshot, so that a restart does not bring the data
     * back.
     */
    void flushed();

    /** BGREWRITEAOF. */
    Answer rewriteJournal();

    /**
     * SYNC: takes a snapshot and sends it as a bulk string, in the background.
     *
     * @return false if too many are being sent
     */
    boolean send(ClientConnection to);

    /**
     * DEBUG RELOAD: loads the snapshot's file as a restart would.
     *
     * @return the error to reply, or null
     */
    @Nullable String reload(Set<ReloadOption> options);

    /**
     * DEBUG LOADAOF: loads the journal's files as a restart would.
     *
     * @return the error to reply, or null
     */
    @Nullable String reloadJournal();

    /** Returns why commands that write are refused, in Redis's words, or null. Cheap. */
    @Nullable String writeRefusal();

    /** Returns the progress of a load, or null if nothing is being loaded. Cheap. */
    @Nullable Loading loading();

    /** Returns when the last snapshot succeeded, or the server started; Unix milliseconds. */
    long lastSaveMs();

    /** Returns how many changes commands have made since the last snapshot. */
    long changesSinceSave();

    Job saves();

    Job rewrites();

    /** Resets the counters (CONFIG RESETSTAT). */
    void resetCounters();

    boolean isRewriteScheduled();

    /** Returns how many rewrites have failed since one succeeded. */
    long rewriteFailuresInARow();

    Progress progress();

    /** Returns the journal's state, or null without a journal. */
    @Nullable JournalState journal();

    /** Returns how many keys the last load left out because they had expired. */
    long loadedExpired();

    long loadedKeys();
}
