package dev.torc.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.storage.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
    @Test
    void aDirectFileHasExactlyItsBytesWhenItIsSynced(@TempDir Path directory) throws IOException {
        Random random = new Random(1);
        byte[] bytes = new byte[2 * SnapshotFile.DIRECT_BYTES + 77];
        random.nextBytes(bytes);
        try (PageHeap pages = new PageHeap(1L << 30);
                NativeBuffer source = NativeBuffer.confined(bytes.length).put(0, bytes);
                FileStorage storage = FileStorage.open(directory);
                SnapshotFile file = new SnapshotFile(storage, "dump", pages, true)) {
            file.write(source.address(), 28);
            assertThat(directory.resolve("dump"))
                    .as("a small piece waits for more")
                    .isEmptyFile();
            for (int done = 28; done < bytes.length; ) {
                int piece = Math.min(random.nextInt(700_000), bytes.length - done);
                file.write(source.address() + done, piece);
                done += piece;
            }
            assertThat(file.finish()).isEqualTo(bytes.length);
            assertThat(Arrays.mismatch(Files.readAllBytes(directory.resolve("dump")), bytes))
                    .isEqualTo(-1);
        }
    }
}
