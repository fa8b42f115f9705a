package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A disk that is full or fails, under load, and then no longer: writes are refused meanwhile, and what was acknowledged
 * before is on the disk as soon as they are accepted again, whatever the policy.
 */
@Large
@Timeout(300)
class FailingDiskTest {
    private static final long SEED = Long.getLong("torc.seed", 1);

    enum Fault {
        FULL,
        SYNCS_FAIL,
        BROKEN;

        void on(Disk disk, boolean is) {
            switch (this) {
                case FULL -> disk.full(is);
                case SYNCS_FAIL -> disk.syncsFail(is);
                case BROKEN -> disk.broken(is);
            }
        }
    }

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "FULL, always",
        "FULL, everysec",
        "SYNCS_FAIL, always",
        "SYNCS_FAIL, everysec",
        "BROKEN, always",
        "BROKEN, everysec"
    })
    void writesAreRefusedReadsGoOnAndItRecoversByItself(Fault fault, String fsync) throws Exception {
        System.out.printf("%s, %s: seed %d%n", fault, fsync, SEED);
        Random random = new Random(SEED);
        Load load = new Load(2, random.nextLong(), 0.01, 16, 2_000_000);
        Disk disk = new Disk();
        String[] settings = {"appendonly yes", "appendfsync " + fsync};
        List<Integer> floors;
        long failedNs;
        Disk after;
        try (RunningServer server = CrashServers.onDisk(directory, disk, 0, settings);
                RespConnection probe = server.newConnection()) {
            probe.expect("SET", "before", "1");
            load.start(server.port());
            awaitAcknowledged(load, 300);

            fault.on(disk, true);
            await().until(() -> writeStatus(server).equals("err"));
            assertThat(set(server)).startsWith("MISCONF Errors writing to the AOF file: ");
            assertThat(probe.expect("GET", "before").text()).isEqualTo("1");

            List<Integer> beforeRecovery = load.acknowledgedNow();
            fault.on(disk, false);
            await().until(() -> writeStatus(server).equals("ok"));
            assertThat(set(server)).isEqualTo("OK");
            awaitAcknowledged(load, load.acknowledged() + 300);

            failedNs = System.nanoTime();
            after = disk.crash(random);
            load.stop();
            floors = fsync.equals("always") ? load.acknowledgedBefore(failedNs) : beforeRecovery;
        }
        try (RunningServer server = CrashServers.onDisk(directory, after, 0, settings)) {
            load.settle(server.port(), failedNs, floors);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nseed " + SEED, e);
        }
    }

    @Test
    void whoseWriteTheDiskDoesNotTakeIsDisconnected() throws Exception {
        Disk disk = new Disk();
        try (RunningServer server = CrashServers.onDisk(directory, disk, 0, "appendonly yes", "appendfsync always");
                RespConnection probe = server.newConnection()) {
            // Only now is the journal's first file certainly written. If that failed, SET would be refused at once.
            probe.expect("SET", "before", "1");
            disk.full(true);
            assertThat(probe.call("SET", "open", "1").kind()).isEqualTo(RespReply.CLOSED);
            try (RespConnection other = server.newConnection()) {
                assertThat(other.call("GET", "open").text()).isEqualTo("1");
            }
            disk.full(false);
            await().until(() -> set(server).equals("OK"));
        }
    }

    private static void awaitAcknowledged(Load load, long count) {
        await().until(() -> load.acknowledged() >= count);
    }

    private static String writeStatus(RunningServer server) throws IOException {
        try (RespConnection connection = server.newConnection()) {
            String info = connection.expect("INFO", "persistence").text();
            return info.replaceAll("(?s).*aof_last_write_status:(\\w+)\r.*", "$1");
        }
    }

    private static String set(RunningServer server) throws IOException {
        try (RespConnection connection = server.newConnection()) {
            return connection.call("SET", "probe", "x").text();
        }
    }
}
