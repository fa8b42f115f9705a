package dev.torc.storage;

import static dev.torc.storage.ReadAheadFile.AHEAD;
import static dev.torc.storage.ReadAheadFile.PIECE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadAheadFileTest {
    private static final int PIECES = AHEAD + 10;
    private static final byte[] BYTES = new byte[PIECES * PIECE_BYTES - 1234];

    @TempDir
    static Path folder;

    @AutoClose
    private final PageHeap pages = new PageHeap(PageHeap.RANGE);

    private final Queue<Long> asked = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void write() throws IOException {
        new SplittableRandom(1).nextBytes(BYTES);
        Files.write(folder.resolve("whole"), BYTES);
        Files.write(folder.resolve("empty"), new byte[0]);
    }

    @Test
    void readerInOrderGetsEachPieceFromTheDiskOnce() throws IOException {
        try (StorageFile file = open("empty", _ -> PIECE_BYTES)) {
            for (int offset = 0; offset < BYTES.length; offset += 700_001) {
                assertRead(file, offset, Math.min(700_001, BYTES.length - offset));
            }
        }

        assertThat(asked).containsExactlyInAnyOrderElementsOf(numbers(0, PIECES));
    }

    @Test
    void diskWorksAheadOfTheReaderAndSkipsWhatItSkips() throws IOException {
        try (StorageFile file = open("whole", _ -> PIECE_BYTES)) {
            assertRead(file, 3 * PIECE_BYTES, 32);
        }

        assertThat(asked).containsExactlyInAnyOrderElementsOf(numbers(3, 3 + AHEAD + 1));
    }

    @Test
    void plainFileHasWhatTheDiskLeavesOutOrFailsAt() throws Exception {
        try (StorageFile file = open("whole", number -> new long[] {PIECE_BYTES, 0, -1, 4096}[(int) number % 4])) {
            readInThreads(file);
        }
    }

    @Test
    void fileOfTheFileSystemIsReadWhole() throws Exception {
        try (FileStorage storage = FileStorage.open(folder);
                NativeBuffer ring = NativeBuffer.shared(PIECE_BYTES, Storage.BLOCK);
                NativeBuffer bytes = NativeBuffer.copyOf(BYTES)) {
            try (StorageFile uncached = storage.createDirect("uncached", ring.address(), PIECE_BYTES)) {
                uncached.appendAll(bytes.address(), BYTES.length);
            }
            for (String name : List.of("uncached", "whole")) {
                try (StorageFile file = storage.openToLoad(name, pages)) {
                    readInThreads(file);
                }
            }
        }
    }

    /** Reads all in ranges that overtake each other, with some far behind, and one beyond the end. */
    private static void readInThreads(StorageFile file) throws Exception {
        AtomicInteger next = new AtomicInteger();
        List<Callable<Boolean>> readers = new ArrayList<>();
        for (int seed = 0; seed < 4; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            readers.add(() -> {
                while (next.get() < BYTES.length) {
                    int length = random.nextInt(2 * PIECE_BYTES);
                    int offset = Math.min(next.getAndAdd(length), BYTES.length);
                    assertRead(file, offset, length);
                    assertRead(file, random.nextInt(offset + 1), 100);
                }
                return true;
            });
        }
        try (ExecutorService threads = Executors.newFixedThreadPool(readers.size())) {
            for (Future<Boolean> reader : threads.invokeAll(readers)) {
                reader.get();
            }
        }
    }

    private static void assertRead(StorageFile file, int offset, int length) throws IOException {
        int there = Math.min(length, BYTES.length - offset);
        try (NativeBuffer read = NativeBuffer.confined(length)) {
            assertThat(file.read(offset, read.address(), length)).isEqualTo(there);
            assertThat(Arrays.mismatch(read.toArray(0, there), 0, there, BYTES, offset, offset + there))
                    .as("first wrong byte of the read at %d", offset)
                    .isEqualTo(-1);
        }
    }

    /** @param delivered how many bytes of a piece the disk reads at most; negative for a failure */
    private StorageFile open(String plain, LongUnaryOperator delivered) throws IOException {
        ReadAheadFile.Disk disk = new ReadAheadFile.Disk() {
            @Override
            public int read(long offset, long address) throws IOException {
                asked.add(offset / PIECE_BYTES);
                int length = (int) Math.min(delivered.applyAsLong(offset / PIECE_BYTES), BYTES.length - offset);
                if (length < 0) {
                    throw new IOException("no direct reads");
                }
                Memory.copy(BYTES, (int) offset, address, length);
                return length;
            }

            @Override
            public void close() {}
        };
        StorageFile file = new ChannelFile(FileChannel.open(folder.resolve(plain)));
        return new ReadAheadFile(file, BYTES.length, disk, Executors.newFixedThreadPool(2), pages, 2);
    }

    private static List<Long> numbers(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }
}
