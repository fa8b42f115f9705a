package dev.torc.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.MemoryRange;
import dev.torc.peers.Large;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.snapshot.rdb.Strings;
import dev.torc.store.Record;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers share the load of a file of many chunks, from reading to storing. */
class SharedLoadTest {
    private static final int WORKERS = 2;

    private final Data data = new Data(1);
    private final Data copy = new Data(2);
    private final ExecutorService threads = Executors.newFixedThreadPool(WORKERS);

    /** A file that any thread may read. It counts the bytes that the loading thread reads itself. */
    private static final class File implements SnapshotSource {
        private final byte[] bytes;
        private final long loader = Thread.currentThread().threadId();
        private final AtomicLong readByLoader = new AtomicLong();
        private int offset;

        File(byte[] bytes) {
            this.bytes = bytes;
        }

        @Override
        public int read(long address, int room) throws IOException {
            int read = (int) beginRead(address, room).complete();
            return read == 0 ? -1 : read;
        }

        @Override
        public Read beginRead(long address, long wanted) {
            int from = offset;
            int length = (int) Math.min(wanted, bytes.length - from);
            offset += length;
            return () -> {
                new MemoryRange().set(address, wanted).copy(bytes, from, address, length);
                readByLoader.addAndGet(Thread.currentThread().threadId() == loader ? length : 0);
                return length;
            };
        }
    }

    @AfterEach
    void close() {
        threads.close();
        data.close();
        copy.close();
    }

    private byte[] save(boolean asEntries, int longest) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            int length = random.nextInt(i % 2000 == 0 ? longest : 2000);
            data.set(i % 3, "key " + i, Strings.latin1(Strings.random(random, length)), Record.NEVER);
        }
        return data.save(new Snapshot.Options(asEntries, false, true, Map.of()));
    }

    private void load(File file, Runnable afterEntry) throws Exception {
        new SnapshotLoader(copy.keyspace, threads, WORKERS, Data.NOW, Data.NOW, afterEntry).load(file);
    }

    @Large
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLoadingThreadReadsNextToNothing(boolean asEntries) throws Exception {
        File file = new File(save(asEntries, 3 << 20));
        load(file, () -> {});
        assertThat(copy.entries()).isEqualTo(data.entries());
        assertThat(file.readByLoader.get()).isLessThan(file.bytes.length / 1000);
    }

    @Large
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void memoryBesideTheDataStaysFarBelowTheFilesSize(boolean asEntries) throws Exception {
        for (int i = 0; i < 800; i++) {
            data.set(0, "more " + i, "x".repeat(50_000), Record.NEVER);
        }
        File file = new File(save(asEntries, 2000));
        AtomicLong most = new AtomicLong();
        load(file, () -> most.accumulateAndGet(copy.keyspace.pages().heldBytes(), Math::max));
        assertThat(most.get() - copy.keyspace.pages().heldBytes()).isBetween(1L, file.bytes.length / 2L);
    }

    @Large
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileThatIsCutOrLongerIsRefused(boolean asEntries) throws Exception {
        byte[] file = save(asEntries, 3 << 20);
        for (int length : new int[] {1 << 19, 1 << 20, file.length / 2, file.length - 1, file.length + 1}) {
            assertThatThrownBy(() -> load(new File(Arrays.copyOf(file, length)), () -> {}))
                    .isInstanceOf(RdbFormatException.class)
                    .hasMessageContaining(length < file.length ? "the file ends" : "more bytes follow");
        }
    }

    @Test
    void theFirstDamageOfAFileOfEntriesIsReported() throws Exception {
        byte[] file = Arrays.copyOf(save(true, 2000), 600_000);
        file[1000] ^= 1;
        assertThatThrownBy(() -> load(new File(file), () -> {})).hasMessageContaining("checksum of a block");
    }
}
