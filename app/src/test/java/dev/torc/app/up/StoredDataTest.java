package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredDataTest {
    private final Path root;
    private final StoredData data;

    StoredDataTest(@TempDir Path root) {
        this.root = root;
        data = new StoredData(new UpDirectory(root), new Settings("."));
    }

    private void leave(String name, long second) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(Files.writeString(file, name), FileTime.fromMillis(1000 * second));
    }

    @Test
    void aJournalIsPreferredToAnOlderDump() throws IOException {
        assertThat(data.identity().hasData()).isFalse();
        leave("dump.rdb", 1);
        leave("appendonlydir/0.journal", 2);

        data.adopt();

        assertThat(root.resolve("node/appendonlydir/0.journal")).exists();
        assertThat(root).isDirectoryRecursivelyContaining("glob:**/set-aside-*/dump.rdb");
        assertThat(data.isStandalone()).isFalse();
        assertThat(data.identity().hasData()).isTrue();
    }

    @Test
    void aLaterDumpNeverReplacesAJournalSilently() throws IOException {
        leave("appendonlydir/0.journal", 1);
        leave("dump.rdb", 2);
        assertThat(data.adoptable()).hasFileName("appendonlydir");

        leave("dump.rdb", 3_600);
        assertThatThrownBy(data::adopt).hasMessageContaining("either may be the current one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"appendonly.aof", "cache.aof", "appendonlydir/appendonly.aof.1.incr.aof"})
    void aRedisAofIsPreferredUnlessTheDumpIsNewer(String aof) throws IOException {
        leave("dump.rdb", 1);
        leave(aof, 2);
        leave("temp-rewriteaof-77.aof", 3);
        assertThat(data.adoptable()).isEqualTo(root.resolve(Path.of(aof).getName(0)));

        leave("dump.rdb", 2);
        data.adopt();
        assertThat(root.resolve("node/dump.rdb")).exists();
    }

    @Test
    void rejoiningDeletesNoData() throws IOException {
        leave("dump.rdb", 1);
        data.adopt();

        assertThat(data.setAsideAll().resolve("node/dump.rdb")).hasContent("dump.rdb");
        assertThat(data.identity().hasData()).isFalse();
    }

    @Test
    void aDumpLacksWhatTheAofReceivedDuringTheSave() throws IOException {
        // The save began in second 100, and has just ended.
        Files.writeString(root.resolve("dump.rdb"), "REDIS0010\372\5ctime\302\144\0\0\0", StandardCharsets.ISO_8859_1);
        leave("appendonly.aof", 100);
        assertThat(data.adoptable()).hasFileName("appendonly.aof");

        leave("appendonly.aof", 99);
        assertThat(data.adoptable()).hasFileName("dump.rdb");
    }

    @Test
    void aDumpWithAnotherNameIsFound() throws IOException {
        leave("dump.rdb", 1);
        leave("dump-6379.rdb", 1);
        assertThat(data.otherDumps()).containsExactly(root.resolve("dump-6379.rdb"));
    }

    @Test
    void aReplayedAofIsKeptWithItsDump() throws IOException {
        leave("dump.rdb", 1);
        leave("appendonly.aof", 2);
        leave("run/replayed", 3);

        Path kept = data.adoptReplayed(data.adoptable(), root.resolve("run/replayed"));

        assertThat(root.resolve("node/dump.rdb")).hasContent("run/replayed");
        assertThat(kept.resolve("appendonly.aof")).hasContent("appendonly.aof");
        assertThat(kept.resolve("dump.rdb")).hasContent("dump.rdb");
        assertThat(data.isStandalone()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cache.aof", "appendonlydir/base-0.rdb"})
    void theOperatorChoosesBetweenTwoLogs(String other) throws IOException {
        leave(other, 1);
        leave("appendonlydir/appendonly.aof.manifest", 2);
        assertThatThrownBy(data::adoptable).hasMessageContaining("Move the");
    }

    @Test
    void anAofDirectoryWithAnotherNameIsFound() throws IOException {
        leave("appendonlydir/appendonly.aof.manifest", 1);
        leave("aof-6379/appendonly.aof.manifest", 1);
        assertThat(data.otherAofDirectories()).containsExactly(root.resolve("aof-6379"));
    }
}
