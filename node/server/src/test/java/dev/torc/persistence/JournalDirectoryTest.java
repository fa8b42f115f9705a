package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.journal.JournalFiles;
import dev.torc.journal.LogSegment;
import dev.torc.storage.FaultyStorage;
import dev.torc.storage.MemoryStorage;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The next start finishes or undoes changes to the directory that a crash has interrupted. */
class JournalDirectoryTest {
    private static final List<String> BEFORE = List.of(
            JournalDirectory.baseName(800),
            "journal-0000000000000000800-000.log",
            "journal-0000000000000001600-000.log",
            "journal-0000000000000002400-000.log");

    /**
     * A replica has copied its primary's data: its own files go, and others begin at a position that those may have
     * had.
     */
    @Test
    void aCrashWhileFilesAreReplacedLeavesTheOldOnesOrNone() throws IOException {
        int old = 0;
        int none = 0;
        for (long position : new long[] {0, 1600, 8000}) {
            for (int failing = 0; failing < 12; failing++) {
                for (int seed = 0; seed < 20; seed++) {
                    MemoryStorage disk = new MemoryStorage();
                    BEFORE.forEach(name -> disk.put(name, new byte[10]));
                    replaceUntil(failing, disk, position);
                    MemoryStorage after = disk.crash(new Random(seed));
                    JournalDirectory directory = new JournalDirectory(after);
                    directory.settle();
                    if (directory.newestBase().isPresent()) {
                        assertThat(after.list()).isEqualTo(BEFORE);
                        old++;
                    } else {
                        assertThat(after.list())
                                .as("operation %d, seed %d", failing, seed)
                                .isEmpty();
                        none++;
                    }
                }
            }
        }
        assertThat(old).isGreaterThan(50);
        assertThat(none).isGreaterThan(50);
    }

    private static void replaceUntil(int failing, MemoryStorage disk, long position) {
        FaultyStorage storage = new FaultyStorage(disk);
        storage.failAfter(failing, Long.MAX_VALUE / 2);
        JournalDirectory directory = new JournalDirectory(storage);
        try {
            directory.clear();
            directory.begin(position);
            storage.create("journal-%019d-000.log".formatted(position)).close();
            storage.syncDirectory();
        } catch (IOException e) {
            // Here the power fails.
        }
    }

    @Test
    void theNewFilesCountOnceTheyHaveABase() throws IOException {
        MemoryStorage disk = new MemoryStorage();
        BEFORE.forEach(name -> disk.put(name, new byte[10]));
        JournalDirectory directory = new JournalDirectory(disk);
        directory.clear();
        directory.begin(1600);
        disk.put("journal-0000000000000001600-000.log", new byte[10]);
        disk.put(JournalDirectory.TEMPORARY, new byte[10]);
        directory.install(1624);
        assertThat(disk.list()).containsExactly(JournalDirectory.baseName(1624), "journal-0000000000000001600-000.log");
        assertThat(JournalFiles.list(disk)).hasSize(1);
    }

    @Test
    void aBaseThatWasNamedWithOtherDigitsIsNotPassedOver() throws IOException {
        MemoryStorage disk = new MemoryStorage();
        String name = String.format(Locale.of("fa", "IR"), "base-%019d.rdb", 800);
        disk.put(name, new byte[10]);
        assertThat(new JournalDirectory(disk).foreign(new MemoryStorage()).orElseThrow())
                .contains(name, "digits 0 to 9");
    }

    @Test
    void filesAreFoundAgainInALocaleWithOtherDigits() throws IOException {
        Locale usual = Locale.getDefault(Locale.Category.FORMAT);
        MemoryStorage disk = new MemoryStorage();
        JournalDirectory directory = new JournalDirectory(disk);
        Locale.setDefault(Locale.Category.FORMAT, Locale.of("fa", "IR"));
        try {
            directory.begin(800);
            disk.put(JournalDirectory.baseName(800), new byte[10]);
            disk.put(new LogSegment(800, 0).name(), new byte[10]);
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, usual);
        }
        assertThat(directory.newestBase()).hasValue(800);
        assertThat(directory.unsettledBegin()).hasValue(800);
        assertThat(JournalFiles.list(disk)).containsExactly(new LogSegment(800, 0));
    }
}
