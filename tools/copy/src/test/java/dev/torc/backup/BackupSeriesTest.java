package dev.torc.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.backup.BackupSeries.Item;
import dev.torc.objects.FolderStore;
import dev.torc.objects.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSeriesTest {
    private static final Instant NOW = Instant.parse("2026-12-17T11:09:00Z");
    private static final Duration WEEK = Duration.ofDays(7);

    @TempDir
    Path directory;

    private ObjectStore place = new FolderStore(Path.of(""));
    private BackupSeries series = new BackupSeries(place);

    @BeforeEach
    void open() {
        place = new FolderStore(directory);
        series = new BackupSeries(place);
    }

    private void save(int daysAgo, String... files) throws IOException {
        ObjectStore folder = series.folder(NOW.minus(Duration.ofDays(daysAgo)));
        for (String file : files) {
            folder.write(file, _ -> {});
        }
    }

    @Test
    void oldBackupsGoAndOthersFilesStay() throws IOException {
        save(9, "shard-1.rdb", "MANIFEST");
        save(8, "shard-1.rdb", "MANIFEST");
        save(6, "shard-1.rdb", "MANIFEST");
        save(0, "shard-1.rdb", "MANIFEST");
        place.write("notes.txt", _ -> {});
        place.write("20201217/MANIFEST", _ -> {});
        assertThat(series.expire(NOW, WEEK)).containsExactly("20261208T110900Z", "20261209T110900Z");
        assertThat(series.list()).extracting(Item::name).containsExactly("20261211T110900Z", "20261217T110900Z");
        assertThat(place.list())
                .extracting(ObjectStore.Item::name)
                .contains("notes.txt", "20201217/MANIFEST")
                .hasSize(6);
    }

    @Test
    void theNewestWholeBackupStaysHoweverOldItIs() throws IOException {
        save(30, "shard-1.rdb", "MANIFEST");
        save(20, "shard-1.rdb", "MANIFEST");
        save(0, "shard-1.rdb", "shard-2.rdb.part");
        assertThat(series.expire(NOW, WEEK)).containsExactly("20261117T110900Z");
        assertThat(series.newest()).extracting(Item::name).isEqualTo("20261127T110900Z");
    }

    @Test
    void whatFailedBackupsHaveLeftGoesAfterADay() throws IOException {
        save(2, "shard-1.rdb", "shard-2.rdb.part");
        save(0, "shard-1.rdb");
        assertThat(series.newest()).isNull();
        assertThat(series.expire(NOW, WEEK)).containsExactly("20261215T110900Z");
        assertThat(series.list()).extracting(Item::isWhole).containsExactly(false);
    }

    @Test
    void theFolderThatOnlyRootMayOpenOnAVolumeIsNotListed() throws IOException {
        save(0, "MANIFEST");
        place.write("lost+found/12", _ -> {});

        assertThat(place.list()).extracting(ObjectStore.Item::name).containsExactly("20261217T110900Z/MANIFEST");
    }
}
