package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.unsupported;
import static dev.torc.settings.Spec.used;

public final class PersistenceSettings extends SettingGroup {
    public final DirectorySetting directory;
    public final SaveSetting save;
    public final BooleanSetting appendOnly;
    public final TextSetting snapshotFile;
    public final BooleanSetting rdbCompression;
    public final BooleanSetting rdbChecksum;
    public final BooleanSetting stopWritesOnSaveError;
    public final TextSetting journalDirectory;
    public final ChoiceSetting appendFsync;
    public final NumberSetting rewritePercentage;
    public final NumberSetting rewriteMinSize;
    public final BooleanSetting loadTruncated;
    public final BooleanSetting loadDamaged;
    public final BooleanSetting loadPartly;
    public final NumberSetting snapshotRate;
    public final NumberSetting saveKeyDelay;
    public final NumberSetting loadKeyDelay;

    private volatile boolean journalsByDefault;

    /**
     * Turns the journal on unless the settings turn it off, or turn snapshots off without asking for it. Call it after
     * the settings were loaded. An embedded server does not, and writes only what it is told to.
     */
    public void journalByDefault() {
        journalsByDefault = true;
        appendOnly.changeDefault(!save.value().isEmpty());
    }

    /** Returns whether the journal is on only because of {@link #journalByDefault}. */
    public boolean isJournalUnasked() {
        return journalsByDefault && appendOnly.isOn() && !appendOnly.isGiven();
    }

    /** Makes a rewritten file name {@code appendonly} if the default that follows from {@code save} differs. */
    void beforeRewrite(PersistenceSettings written) {
        if (journalsByDefault) {
            written.appendOnly.compareWithDefault(!written.save.value().isEmpty());
        }
    }

    PersistenceSettings(String workingDirectory) {
        super("Persistence");
        directory = add(new DirectorySetting(used("dir", "Data directory").asSecured(), workingDirectory));
        save = add(new SaveSetting(used("save", "Snapshot schedule: pairs of seconds and changes")));
        snapshotFile =
                text(used("dbfilename", "Snapshot file name").asSecured(), "dump.rdb", TextSetting.Rule.FILE_NAME);
        rdbCompression = flag(used("rdbcompression", "Compress snapshots, the journal's base snapshot and DUMP"), true);
        rdbChecksum = flag(used("rdbchecksum", "Append a checksum to snapshots").asImmutable(), true);
        stopWritesOnSaveError =
                flag(used("stop-writes-on-bgsave-error", "Refuse writes when the last snapshot failed"), true);
        flag(notNeeded("rdb-del-sync-files", "Delete replication snapshots, which Torc does not create"), false);
        flag(notNeeded("rdb-save-incremental-fsync", "Sync snapshots incrementally"), true);
        choice(
                notNeeded("sanitize-dump-payload", "Fully validate RESTORE payloads, as Torc always does"),
                "no",
                "no",
                "yes",
                "clients");
        appendOnly = flag(
                used(
                        "appendonly",
                        "Keep a journal of all changes: the append-only file (AOF). The default is no if save is empty"),
                false);
        text(
                notNeeded("appendfilename", "AOF file name; Torc names journal files by position")
                        .asImmutable(),
                "appendonly.aof",
                TextSetting.Rule.SOME_FILE_NAME);
        journalDirectory = text(
                used("appenddirname", "Journal directory, inside dir").asImmutable(),
                "appendonlydir",
                TextSetting.Rule.SOME_DIRECTORY_NAME);
        appendFsync = choice(used("appendfsync", "When the journal is synced"), "everysec", "everysec", "always", "no");
        flag(notNeeded("no-appendfsync-on-rewrite", "Skip syncing during a rewrite"), false);
        rewritePercentage = count(
                used("auto-aof-rewrite-percentage", "Growth percentage that triggers a journal rewrite; 0: never"),
                100);
        rewriteMinSize = memory(used("auto-aof-rewrite-min-size", "Minimum journal size for a rewrite"), 64 * MB);
        loadTruncated = flag(used("aof-load-truncated", "Start even if the journal is truncated"), true);
        loadDamaged = flag(
                own(
                        "journal-load-damaged",
                        "Start even if the journal is corrupt, loading up to the damage and setting the rest aside"),
                false);
        loadPartly = flag(
                own("snapshot-skip-unsupported", "Skip unsupported values in a snapshot instead of refusing to start"),
                false);
        snapshotRate =
                memory(own("snapshot-max-rate", "Maximum bytes per second for background snapshots; 0: no limit"), 0);
        flag(notNeeded("aof-use-rdb-preamble", "Start a rewritten journal with a snapshot, as Torc always does"), true);
        flag(unsupported("aof-timestamp-enabled", "Write timestamps to the journal"), false);
        flag(notNeeded("aof-rewrite-incremental-fsync", "Sync a rewritten journal incrementally"), true);
        flag(notNeeded("aof-disable-auto-gc", "Keep the journal's old files"), false);
        saveKeyDelay = number(
                used("rdb-key-save-delay", "Snapshot delay per key in microseconds, for tests; -N: one per N keys")
                        .asHidden(),
                0,
                Integer.MIN_VALUE,
                INT_MAX);
        loadKeyDelay = number(
                used("key-load-delay", "Loading delay per key, for tests").asHidden(), 0, Integer.MIN_VALUE, INT_MAX);
        number(
                notNeeded("loading-process-events-interval-bytes", "How often Redis serves clients while loading")
                        .asHidden(),
                2 * MB,
                KB,
                INT_MAX);
    }
}
