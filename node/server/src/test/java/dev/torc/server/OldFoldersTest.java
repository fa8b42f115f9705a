package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.persistence.DirectoryCheck;
import dev.torc.persistence.DirectoryReport;
import dev.torc.storage.FileStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders whose journal does not fit its base: those that commit 10c41fa3 wrote, and damaged ones. */
class OldFoldersTest extends PersistenceFixture {
    private static final String FIRST_FILE = "journal-0000000000000000000-000.log";
    private static final String LACKING_BASE = "base-0000000000000022392.rdb";

    private void copy(String folder, String base) throws IOException {
        Files.createDirectories(journal);
        for (String name : new String[] {base, FIRST_FILE + ".golden"}) {
            try (InputStream in = OldFoldersTest.class.getResourceAsStream("folders/" + folder + "/" + name)) {
                Files.copy(Objects.requireNonNull(in), journal.resolve(name.replace(".golden", "")));
            }
        }
    }

    private DirectoryReport.Start check() throws IOException {
        try (FileStorage snapshots = FileStorage.openShared(directory);
                FileStorage files = FileStorage.openForReading(journal)) {
            return new DirectoryCheck(snapshots, files, "none.rdb", 16, (_, _, _) -> {})
                    .run()
                    .withJournal();
        }
    }

    private static String elements(TestClient client, String list) throws IOException {
        return client.ask("eval \"return table.concat(redis.call('lrange', KEYS[1], 0, -1), ' ')\" 1 " + list);
    }

    /**
     * Keys of all types had the tag t. During a rewrite each was changed, and then t was invalidated. The list "again"
     * was made anew after that, and "emptied" before.
     */
    @Test
    void aBaseThatLacksInvalidatedKeysOpensWithoutThem() throws IOException {
        copy("base-lacks-keys", LACKING_BASE);
        assertThat(check().outcome()).isEqualTo(DirectoryReport.Outcome.LOADS);
        assertThat(check().text()).contains("skips changes of 7 invalidated keys");
        for (int start = 0; start < 2; start++) {
            try (RunningServer server = start(JOURNAL);
                    TestClient client = server.connect()) {
                assertThat(client.ask("exists {d}list {d}hash {d}set {d}zset {d}string {d}stream"))
                        .isEqualTo(":0");
                assertThat(elements(client, "{d}again")).isEqualTo("new");
                assertThat(elements(client, "{d}emptied")).isEqualTo("new");
                assertThat(elements(client, "{d}kept")).isEqualTo(start == 0 ? "a b" : "a b c");
                assertThat(client.ask("dbsize")).isEqualTo(":304");
                client.ask("rpush {d}kept c");
            }
        }
    }

    /** The first misfit alone tells that a key is lacking, if the files before the base cannot be used. */
    @Test
    void itOpensWithoutTheChangesBeforeTheBaseToo() throws IOException {
        copy("base-lacks-keys", LACKING_BASE);
        Files.write(journal.resolve(FIRST_FILE), withoutTags(Files.readAllBytes(journal.resolve(FIRST_FILE))));
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            assertThat(client.ask("exists {d}stream")).isEqualTo(":0");
            assertThat(elements(client, "{d}kept")).isEqualTo("a b");
            assertThat(client.ask("get last")).isEqualTo("1");
        }
    }

    /** Turns each EXTEND before the base into one of an unused database, so that no key is known to have had tags. */
    private static byte[] withoutTags(byte[] file) {
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        for (int at = 4096; at < file.length; at += (bytes.getInt(at) + 7) & ~7) {
            if (file[at + 20] == 8) {
                file[at + 22] = 9;
                CRC32C sum = new CRC32C();
                sum.update(file, at, bytes.getInt(at) - 4);
                bytes.putInt(at + bytes.getInt(at) - 4, (int) sum.getValue());
            }
        }
        return file;
    }

    @Test
    void misfitsThatNoInvalidationFollowsAreDamage() throws IOException {
        copy("base-lacks-keys", LACKING_BASE);
        byte[] file = withoutTags(Files.readAllBytes(journal.resolve(FIRST_FILE)));
        ByteBuffer bytes = ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN);
        int invalidation = 4096;
        while (file[invalidation + 20] != 9) {
            invalidation += (bytes.getInt(invalidation) + 7) & ~7;
        }
        Files.write(journal.resolve(FIRST_FILE), Arrays.copyOf(file, invalidation));

        isRefused("'{d}list' of database 0: position 300");
    }

    /** DEBUG RELOAD had given the groups and consumers of "s" other numbers than the journal's earlier changes. */
    @Test
    void aStreamWhoseRowsContradictEachOtherIsDamage() throws IOException {
        copy("reloaded-stream", "base-0000000000000000000.rdb");
        isRefused("'s' of database 0: the stream is damaged");
        for (String setting : new String[] {"journal-load-damaged yes", ""}) {
            try (RunningServer server = start(JOURNAL, setting);
                    TestClient client = server.connect()) {
                assertThat(client.ask("exists s")).isEqualTo(":0");
                assertThat(client.ask("get other")).isEqualTo("1");
            }
        }
    }

    /** Another server's base has good checksums, and an invalidation follows the misfit. */
    @Large
    @ParameterizedTest
    @ValueSource(strings = {"rpush k", "sadd k", "append k", "pfadd other"})
    void aBaseWithOtherValuesIsDamage(String other) throws IOException {
        Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        try (RunningServer server = new RunningServer(elsewhere, TorcServer.Surroundings.none(), JOURNAL);
                TestClient client = server.connect()) {
            client.ask(other + " x");
            rewrite(client);
        }
        String write = other.equals("pfadd other") ? "sadd k" : other;
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            client.ask(write + " a");
            client.ask(write + " b");
            rewrite(client);
            client.ask(write + " c");
            client.ask("invalidate tag t");
        }
        assertThat(check().outcome()).isEqualTo(DirectoryReport.Outcome.LOADS);
        Files.copy(base(elsewhere.resolve("appendonlydir")), base(journal), StandardCopyOption.REPLACE_EXISTING);

        isRefused("(expected: a value of size 2)");
    }

    @Test
    void aFileOfEntriesLoadsInPlaceOfTheDump() throws IOException {
        try (RunningServer server = start(JOURNAL);
                TestClient client = server.connect()) {
            client.ask("set k v tags 1 t");
            rewrite(client);
        }
        assertThat(Files.readString(base(journal), StandardCharsets.ISO_8859_1)).startsWith("TORCE0001");
        Files.move(base(journal), directory.resolve("dump.rdb"), StandardCopyOption.REPLACE_EXISTING);
        try (RunningServer server = start(SNAPSHOT);
                TestClient client = server.connect()) {
            assertThat(client.ask("torc tags k t")).isEqualTo(":1");
        }
    }

    private static void rewrite(TestClient client) throws IOException {
        client.ask("bgrewriteaof");
        awaitInfo(client, "aof_rewrite_in_progress", "0");
    }

    private static Path base(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".rdb"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void isRefused(String reason) throws IOException {
        assertThat(check().outcome()).isEqualTo(DirectoryReport.Outcome.REFUSES);
        assertThat(check().text()).contains(reason);
        assertThatThrownBy(() -> start(JOURNAL)).hasMessageContainingAll(reason, "journal-load-damaged yes");
    }
}
