package dev.torc.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.CachedRecords;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.peers.RespConnection;
import dev.torc.peers.TestProcess;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What docs/limits.md says a process needs for its {@code maxmemory}, while the sizes of values change. */
@Large
@OnLinux
class ResidentMemoryTest {
    private static final int MB = 1 << 20;
    private static final int MAXMEMORY_MB = 200;
    private static final int LIMIT_MB = MAXMEMORY_MB + MAXMEMORY_MB / 5 + 200;

    private static final int BATCH = 50;

    @TempDir
    Path directory;

    private final SplittableRandom random = new SplittableRandom(11);
    private final byte[] content = CachedRecords.noise(32 * MB, 1).getBytes(StandardCharsets.US_ASCII);

    private enum Values {
        MEDIUM(5_000, 60_000),
        LARGE(60_000, MB),
        SMALL(500, 3_000),
        TWENTY_KILOBYTES(8_000, 20_000),
        NEARLY_LARGE(30_000, 64_000);

        final int min;
        final int max;

        Values(int min, int max) {
            this.min = min;
            this.max = max;
        }
    }

    @Test
    void theProcessStaysWithinWhatIsStated() throws IOException {
        List<String> settings =
                List.of("--maxmemory", MAXMEMORY_MB + "mb", "--maxmemory-policy", "allkeys-lru", "--save", "");
        try (TestProcess server = CrashServers.start(directory, directory.resolve("log"), settings, "");
                RespConnection client = server.connect()) {
            Path status = Path.of("/proc", field(client, "server", "process_id"), "status");
            long most = 0;
            for (Values values : Values.values()) {
                for (long sent = 0; sent < 200L * MB; ) {
                    sent += setSome(client, values);
                    most = Math.max(most, residentBytes(status));
                }
            }
            assertThat(Long.parseLong(field(client, "memory", "used_memory"))).isGreaterThan(180L * MB);
            assertThat(most / MB).isBetween((long) MAXMEMORY_MB, (long) LIMIT_MB);
        }
    }

    private long setSome(RespConnection client, Values values) throws IOException {
        OutputStream out = new BufferedOutputStream(client.socket().getOutputStream(), 1 << 16);
        long sent = 0;
        for (int i = 0; i < BATCH; i++) {
            int length = random.nextInt(values.min, values.max);
            String key = "%010d".formatted(random.nextInt(1_000_000));
            String head = "*3\r\n$3\r\nSET\r\n$10\r\n" + key + "\r\n$" + length + "\r\n";
            out.write(head.getBytes(StandardCharsets.US_ASCII));
            out.write(content, random.nextInt(content.length - length), length);
            out.write('\r');
            out.write('\n');
            sent += length;
        }
        out.flush();
        for (int i = 0; i < BATCH; i++) {
            assertThat(client.read().text()).isEqualTo("OK");
        }
        return sent;
    }

    private static String field(RespConnection client, String section, String name) {
        return client.call("INFO", section)
                .text()
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .findFirst()
                .orElseThrow()
                .substring(name.length() + 1);
    }

    private static long residentBytes(Path status) throws IOException {
        for (String line : Files.readAllLines(status)) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
            }
        }
        throw new IOException("no VmRSS in " + status);
    }
}
