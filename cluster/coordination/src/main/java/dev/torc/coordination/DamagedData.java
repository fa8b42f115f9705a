package dev.torc.coordination;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.Util;

/** Explains why ZooKeeper cannot load a manager's directory. Its own exceptions mostly name no file. */
final class DamagedData {
    private DamagedData() {}

    static String describe(Path directory, Throwable failure) {
        File data = directory
                .resolve(FileTxnSnapLog.version + FileTxnSnapLog.VERSION)
                .toFile();
        // Reading continues into the later logs, so the newest one that fails is damaged.
        File damaged = Util.sortDataDir(
                        data.listFiles(file -> Util.isLogFileName(file.getName())), FileTxnLog.LOG_FILE_PREFIX, false)
                .stream()
                .filter(log -> !isReadable(data, log))
                .findFirst()
                .orElse(data);
        return damaged + " is damaged ("
                + Objects.requireNonNullElse(failure.getCause(), failure).getMessage() + "). Move " + directory
                + " away and start this manager again: it copies the state of the other managers if these are running, and otherwise rebuilds it from the nodes";
    }

    private static boolean isReadable(File data, File log) {
        long firstChange = Util.getZxidFromName(log.getName(), FileTxnLog.LOG_FILE_PREFIX);
        try (FileTxnLog.FileTxnIterator changes = new FileTxnLog.FileTxnIterator(data, firstChange + 1, false)) {
            while (changes.next()) {
                // Each step verifies a checksum.
            }
            return true;
        } catch (IOException | RuntimeException _) {
            return false;
        }
    }
}
