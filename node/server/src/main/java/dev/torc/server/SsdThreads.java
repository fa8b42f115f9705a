package dev.torc.server;

import dev.torc.commands.call.ServerState;
import dev.torc.settings.MemorySettings;
import dev.torc.storage.FileNames;
import dev.torc.store.SsdTier;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.tier.Drive;
import dev.torc.tier.FileDrive;
import dev.torc.tier.TierStats;
import dev.torc.tier.ValueLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The threads that read and write values on the SSD which {@code ssd-dir} names. */
final class SsdThreads implements AutoCloseable {
    /** Number of reads under way at once. An SSD is fastest with several. */
    private static final int READERS = 16;

    private static final long IDLE_MS = 100;
    private static final long END_MS = 10_000;

    private final FileDrive drive;
    private final SsdTier tier;
    private final ExecutorService readers;
    private final Thread writer;
    private final Logger log;
    private volatile boolean closing;

    private SsdThreads(ServerState state, FileDrive drive, Logger log) {
        this.drive = drive;
        this.log = log;
        this.readers = Executors.newFixedThreadPool(READERS, threads("torc-ssd-read"));
        ValueLog values = ValueLog.on(drive, state::wallMs);
        this.tier = new SsdTier(state.keyspace(), values, readers, state::wallMs, state.random());
        this.writer = threads("torc-ssd-write").newThread(this::write);
    }

    private static ThreadFactory threads(String name) {
        return Thread.ofPlatform().daemon().name(name).factory();
    }

    /**
     * Begins to use the SSD, before the keyspace has keys.
     *
     * @return null if the settings name none
     * @throws IOException if the directory cannot be used; the message says what to do
     */
    static @Nullable SsdThreads start(ServerState state, Logger log) throws IOException {
        MemorySettings settings = state.settings().memory;
        String directory = settings.ssdDirectory.value();
        if (directory.isEmpty()) {
            if (settings.ssdSize.longValue() != 0) {
                log.warn("ssd-size has no effect without ssd-dir");
            }
            return null;
        }
        long bytes = settings.ssdSize.longValue() / Drive.BLOCK * Drive.BLOCK;
        if (bytes < ValueLog.BYTES_MIN) {
            throw new IOException("ssd-size " + settings.ssdSize.longValue() + " (expected: at least "
                    + ValueLog.BYTES_MIN + " bytes, such as 200gb, for the values in ssd-dir)");
        }
        FileDrive drive = FileDrive.open(FileNames.path(directory), bytes);
        SsdThreads threads = new SsdThreads(state, drive, log);
        threads.begin(state, directory);
        return threads;
    }

    private void begin(ServerState state, String directory) {
        if (drive.droppedBytes() > 0) {
            log.info(
                    "{}: dropped the values of the last run. A snapshot, the journal or a primary brings them back",
                    directory);
        }
        log.info(
                "Values evicted from RAM go to {}: {} bytes{}{}",
                directory,
                drive.bytes(),
                drive.isDirect() ? "" : ", through the page cache, because the file system does not support direct I/O",
                drive.isReserved() ? "" : ", not reserved, because the file system cannot preallocate");
        MemorySettings settings = state.settings().memory;
        EvictionPolicy policy = EvictionPolicy.byConfigName(settings.maxMemoryPolicy.choice());
        if (settings.maxMemory.longValue() == 0 || policy == null || !policy.evicts()) {
            log.warn(
                    "Nothing goes to ssd-dir without eviction (expected: maxmemory, and a maxmemory-policy that evicts,"
                            + " such as volatile-cache)");
        }
        ServerWiring.follow(() -> apply(settings), List.of(settings.ssdDailyWrites, settings.ssdMinValue));
        state.keyspace().ssd(tier);
        writer.start();
    }

    private void apply(MemorySettings settings) {
        tier.log().dailyWriteBytes(settings.ssdDailyWrites.longValue());
        tier.lengthMin(settings.ssdMinValue.intValue());
    }

    private void write() {
        boolean reported = false;
        while (!closing) {
            try {
                if (!tier.work()) {
                    tier.log().awaitWork(IDLE_MS);
                }
            } catch (InterruptedException e) {
                return;
            } catch (RuntimeException e) {
                log.error("Error in the SSD writer; continuing", e);
            }
            TierStats stats = tier.log().stats();
            IOException error = stats.firstError();
            if (error != null && !reported) {
                reported = true;
                log.error(
                        "SSD error in ssd-dir: {}. Affected values count as evicted, and INFO counts further errors",
                        error.getMessage());
            }
        }
    }

    @Override
    public void close() {
        closing = true;
        tier.endLoops();
        readers.shutdown();
        try {
            writer.join(END_MS);
            if (writer.isAlive() || !readers.awaitTermination(END_MS, TimeUnit.MILLISECONDS)) {
                return; // they still use the memory, which ends with the process
            }
            tier.close();
            drive.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            log.warn("Closing the file in ssd-dir failed: {}", e.getMessage());
        }
    }
}
