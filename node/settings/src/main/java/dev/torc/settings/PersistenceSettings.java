package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.notYet;
import static dev.torc.settings.Spec.own;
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

    PersistenceSettings(String workingDirectory) {
        super("Persistence");
        directory = add(
                new DirectorySetting(used("dir", "Folder of the server's files").asSecured(), workingDirectory));
        save = add(
                new SaveSetting(used("save", "When to take a snapshot: after so many seconds with so many changes")));
        snapshotFile = text(
                used("dbfilename", "Name of the snapshot's file").asSecured(), "dump.rdb", TextSetting.Rule.FILE_NAME);
        rdbCompression = flag(used("rdbcompression", "Compress snapshots, the journal's base snapshot and DUMP"), true);
        rdbChecksum =
                flag(used("rdbchecksum", "Checksum at the end of snapshots").asImmutable(), true);
        stopWritesOnSaveError =
                flag(used("stop-writes-on-bgsave-error", "Refuse writes when the last snapshot failed"), true);
        flag(notNeeded("rdb-del-sync-files", "Remove snapshots made only for replicas: there are none"), false);
        flag(notNeeded("rdb-save-incremental-fsync", "Sync snapshots bit by bit while writing"), true);
        choice(
                notNeeded(
                        "sanitize-dump-payload", "Whether RESTORE checks all that it is given, as it always does here"),
                "no",
                "no",
                "yes",
                "clients");
        appendOnly = flag(used("appendonly", "Keep a journal of all changes: the append-only file (AOF)"), false);
        text(
                notNeeded("appendfilename", "Name of the journal's files; they are called after their positions")
                        .asImmutable(),
                "appendonly.aof",
                TextSetting.Rule.SOME_FILE_NAME);
        journalDirectory = text(
                used("appenddirname", "Their folder, below dir").asImmutable(),
                "appendonlydir",
                TextSetting.Rule.SOME_DIRECTORY_NAME);
        appendFsync = choice(used("appendfsync", "When the journal is synced"), "everysec", "everysec", "always", "no");
        flag(notNeeded("no-appendfsync-on-rewrite", "Leave that out while another process writes"), false);
        rewritePercentage =
                count(used("auto-aof-rewrite-percentage", "Growth at which the journal is rewritten; 0: never"), 100);
        rewriteMinSize = memory(used("auto-aof-rewrite-min-size", "Size below which it is not"), 64 * MB);
        loadTruncated = flag(used("aof-load-truncated", "Start also when the journal's end is cut"), true);
        loadDamaged = flag(
                own(
                        "journal-load-damaged",
                        "Start also when the journal is damaged: with what stands before the damage, the rest is set aside"),
                false);
        loadPartly = flag(
                own(
                        "snapshot-skip-unsupported",
                        "Start also when a snapshot has keys whose values Torc cannot store: without them"),
                false);
        snapshotRate = memory(
                own(
                        "snapshot-max-rate",
                        "Bytes a second that a snapshot in the background writes at most; 0: no limit"),
                0);
        flag(
                notNeeded("aof-use-rdb-preamble", "Begin a rewritten journal with a snapshot, as it always does here"),
                true);
        flag(notYet("aof-timestamp-enabled", "Write times into the journal"), false);
        flag(notNeeded("aof-rewrite-incremental-fsync", "Sync a rewritten journal bit by bit"), true);
        flag(notNeeded("aof-disable-auto-gc", "Keep the journal's old files"), false);
        saveKeyDelay = number(
                used(
                                "rdb-key-save-delay",
                                "Microseconds that a snapshot waits for each key, for tests; negative: one for so many keys")
                        .asHidden(),
                0,
                Integer.MIN_VALUE,
                INT_MAX);
        loadKeyDelay =
                number(used("key-load-delay", "The same when loading").asHidden(), 0, Integer.MIN_VALUE, INT_MAX);
        number(
                notNeeded("loading-process-events-interval-bytes", "How often Redis serves clients while loading")
                        .asHidden(),
                2 * MB,
                KB,
                INT_MAX);
    }
}
