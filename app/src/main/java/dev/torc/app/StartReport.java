package dev.torc.app;

import dev.torc.persistence.RedisFiles;
import dev.torc.server.MachineMemory;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.MemorySettings;
import dev.torc.settings.PersistenceSettings;
import dev.torc.settings.SaveSetting;
import dev.torc.settings.Settings;
import dev.torc.storage.FileNames;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Logs at the start what happens when memory is full, and where data is stored. */
record StartReport(Settings settings, Logger log) {
    private static final int SMALL_BYTES = 1 << 20;

    void write() throws IOException {
        log.info("{}", memory());
        String tooLittle = tooLittleMemory(MachineMemory.bytes());
        if (!tooLittle.isEmpty()) {
            log.warn("{}", tooLittle);
        }
        log.info("{}", data());
        String unread = unreadJournal();
        if (!unread.isEmpty()) {
            log.warn("{}", unread);
        }
        PersistenceSettings persistence = settings.persistence;
        Path directory = FileNames.path(persistence.directory.value());
        boolean onlySaves =
                !persistence.appendOnly.isOn() && !persistence.save.value().isEmpty();
        if (onlySaves && Files.isDirectory(directory) && !Files.isWritable(directory)) {
            log.warn(
                    "The directory {} cannot be written, so nothing will be saved. Change its owner, or set dir",
                    directory);
        }
    }

    String memory() {
        MemorySettings memory = settings.memory;
        long limit = memory.maxMemory.longValue();
        if (limit == 0) {
            return "Data may use all memory (maxmemory 0)";
        }
        String policy = memory.maxMemoryPolicy.choice();
        String then = switch (policy) {
            case "noeviction" -> "writes are refused";
            case "volatile-cache" -> "cache entries are evicted";
            default -> policy.startsWith("volatile") ? "keys with an expiry are evicted" : "keys are evicted";
        };
        MemoryNeed need = MemoryNeed.ofThisProcess(settings);
        return "Data may take " + Quantity.written(limit) + ". When that is full, " + then + " (maxmemory-policy "
                + policy + "). The process needs up to " + Quantity.written(need.usualBytes()) + " with "
                + Plural.of(need.eventLoops(), "event loop") + ", and "
                + Quantity.written(need.mostBytes()) + " if clients read slowly";
    }

    /** Returns a warning if the limit lacks its unit or is more than the machine has, or nothing. */
    String tooLittleMemory(long machineBytes) {
        long limit = settings.memory.maxMemory.longValue();
        if (limit > 0 && limit < SMALL_BYTES) {
            return "maxmemory " + limit + " is in bytes (for megabytes: " + limit + "mb)";
        }
        long needed = MemoryNeed.ofThisProcess(settings).usualBytes();
        return machineBytes == 0 || needed <= machineBytes
                ? ""
                : "With this maxmemory the process needs up to " + Quantity.written(needed) + ", but there are only "
                        + Quantity.written(machineBytes) + ". Lower maxmemory, or the system may kill the server";
    }

    String data() throws IOException {
        PersistenceSettings persistence = settings.persistence;
        Path directory = FileNames.path(persistence.directory.value());
        String points = persistence.save.value().stream().map(StartReport::text).collect(Collectors.joining(", "));
        String snapshots = points.isEmpty()
                ? ""
                : "snapshots to " + directory.resolve(FileNames.path(persistence.snapshotFile.value())) + ", " + points;
        String journal = persistence.appendOnly.isOn()
                ? "each change to " + directory.resolve(FileNames.path(persistence.journalDirectory.value()))
                : "";
        if (snapshots.isEmpty() && journal.isEmpty()) {
            return "Data is in memory only, and is lost when the server stops (save \"\", appendonly no)";
        }
        return "Data is saved: " + journal + (journal.isEmpty() || snapshots.isEmpty() ? "" : "; ") + snapshots;
    }

    /** Returns a warning if there are append-only files that this start does not load, or nothing. */
    String unreadJournal() throws IOException {
        PersistenceSettings persistence = settings.persistence;
        Path directory = FileNames.path(persistence.directory.value());
        Path journal = directory.resolve(FileNames.path(persistence.journalDirectory.value()));
        if (has(journal, name -> name.matches("base-.*\\.rdb"))) {
            // Otherwise the start itself chooses between the dump and the journal.
            return persistence.appendOnly.isOn()
                            || !persistence.save.value().isEmpty()
                            || Files.exists(directory.resolve(FileNames.path(persistence.snapshotFile.value())))
                    ? ""
                    : "The journal in " + journal
                            + " is not loaded, since appendonly is no. If the data that you expect is"
                            + " missing, start with appendonly yes";
        }
        boolean isBesideDump = has(directory, name -> name.endsWith(".aof"));
        return isBesideDump || has(journal, RedisFiles::isAppendOnly)
                ? "Redis's append-only file in " + (isBesideDump ? directory : journal) + " is not loaded. It "
                        + RedisFiles.ADVICE
                : "";
    }

    private static boolean has(Path directory, Predicate<String> name) throws IOException {
        if (!Files.isReadable(directory) || !Files.isDirectory(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).anyMatch(name);
        }
    }

    private static String text(SaveSetting.Point point) {
        return "after " + point.seconds() + " s with " + Plural.of(point.changes(), "change");
    }
}
