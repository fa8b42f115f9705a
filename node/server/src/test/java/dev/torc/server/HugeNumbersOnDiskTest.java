package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Files that commit c732f7b4 wrote after it had accepted huge numbers of invalidations. It had run these commands:
 *
 * <pre>
 * TORC SAW 1152921504606846975
 * SET ended v TAGS 1 a;  INVALIDATE TAG a;  SET again v TAGS 1 a
 * RESTORE restored 0 (the payload of "again" with the number 2^63 - 1)
 * SET stale v TAGS 1 b;  RPUSH list x;  TAG list b
 * INVALIDATE TAG b       (it answered OK, and ended nothing)
 * RPUSH list y;  SET kept v TAGS 1 c;  SAVE
 * </pre>
 */
class HugeNumbersOnDiskTest extends PersistenceFixture {
    private static void copy(String name, Path folder) throws IOException {
        Files.createDirectories(folder);
        try (InputStream in = HugeNumbersOnDiskTest.class.getResourceAsStream("folders/huge-numbers/" + name)) {
            Files.copy(Objects.requireNonNull(in), folder.resolve(name.replace(".golden", "")));
        }
    }

    @Test
    void aJournalOpensAndAllItsInvalidationsHold() throws IOException {
        copy("base-0000000000000000000.rdb", journal);
        copy("journal-0000000000000000000-000.log.golden", journal);
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists ended stale list")).isEqualTo(":0");
            invalidationsWork(client);
            assertThat(client.ask("rpush list z")).isEqualTo(":1");
        }
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists ended stale again restored new")).isEqualTo(":0");
            assertThat(client.ask("exists kept later")).isEqualTo(":2");
            assertThat(client.ask("lpop list")).isEqualTo("z");
        }
    }

    @Test
    void aSnapshotOpensAndItsKeysCanBeInvalidated() throws IOException {
        copy("dump.rdb", directory);
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("llen list")).isEqualTo(":2");
            invalidationsWork(client);
        }
    }

    private static void invalidationsWork(TestClient client) throws IOException {
        client.ask("set new v tags 1 a");
        assertThat(client.ask("exists again restored new kept")).isEqualTo(":4");
        client.ask("invalidate tag a");
        client.ask("set later v tags 1 a");
        assertThat(client.ask("exists again restored new")).isEqualTo(":0");
        assertThat(client.ask("exists kept later")).isEqualTo(":2");
        assertThat(Long.parseLong(client.info("tag_numbers_replaced"))).isPositive();
    }
}
