package dev.torc.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.memory.Memory;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDriveTest {
    private static final long BYTES = 1 << 20;

    @TempDir
    private Path directory;

    @Test
    void queueEndsEachReadThatTheSystemRefuses() throws IOException {
        int noDescriptor = Integer.MAX_VALUE;
        try (FileDrive drive = FileDrive.open(directory, BYTES);
                Arena arena = Arena.ofConfined();
                ReadQueue queue = drive.openQueue(noDescriptor)) {
            assumeTrue(queue != null, "asynchronous reads");
            for (int number : List.of(5, 0, 31)) {
                queue.add(number, 0, arena.allocate(Drive.BLOCK, Drive.BLOCK).address(), Drive.BLOCK);
            }
            List<String> ends = new ArrayList<>();
            queue.submit((number, succeeded) -> ends.add(number + " " + succeeded));
            queue.collect((number, _) -> ends.add(number + " again"));
            assertThat(ends).containsExactly("5 false", "0 false", "31 false");
        }
    }

    @Test
    void readsWhatItHasWritten() throws IOException {
        try (FileDrive drive = FileDrive.open(directory, BYTES);
                Arena arena = Arena.ofConfined()) {
            long from = arena.allocate(2 * Drive.BLOCK, Drive.BLOCK).address();
            long to = arena.allocate(2 * Drive.BLOCK, Drive.BLOCK).address();
            Memory.fill(from, 2 * Drive.BLOCK, 7);
            drive.write(BYTES - 2 * Drive.BLOCK, from, 2 * Drive.BLOCK);
            drive.read(BYTES - 2 * Drive.BLOCK, to, 2 * Drive.BLOCK);
            assertThat(Memory.equal(from, to, 2 * Drive.BLOCK)).isTrue();
            assertThat(directory.resolve(FileDrive.NAME)).hasSize(BYTES);
        }
    }

    @Test
    void dropsWhatAnEarlierProcessHasLeft() throws IOException {
        FileDrive.open(directory, BYTES).close();
        try (FileDrive drive = FileDrive.open(directory, 2 * BYTES)) {
            assertThat(drive.droppedBytes()).isEqualTo(BYTES);
            assertThat(drive.bytes()).isEqualTo(2 * BYTES);
        }
    }

    @Test
    void refusesADirectoryThatIsInUse() throws IOException {
        try (FileDrive drive = FileDrive.open(directory, BYTES)) {
            assertThatThrownBy(() -> FileDrive.open(directory, BYTES)).hasMessageContaining("in use by another server");
            assertThat(drive.bytes()).isEqualTo(BYTES);
        }
    }

    @Test
    void refusesMoreThanIsFree() {
        assertThatThrownBy(() -> FileDrive.open(directory, 1L << 55)).hasMessageContaining("or a smaller ssd-size");
    }

    @Test
    void refusesAMissingDirectory() {
        assertThatThrownBy(() -> FileDrive.open(directory.resolve("none"), BYTES))
                .hasMessageContaining("expected: an existing directory");
    }
}
