package dev.torc.app.aof;

import dev.torc.memory.PageHeap;
import dev.torc.snapshot.RdbWalk;
import dev.torc.snapshot.SnapshotSource;
import dev.torc.snapshot.rdb.RdbFormatException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads one file of an AOF: an optional RDB preamble, and then commands in RESP and lines of annotations. */
final class AofReader implements AutoCloseable {
    private static final int HEAD_BYTES = 1 << 20;
    private static final int MAGIC_BYTES = 6;

    private final Path path;
    private final FileChannel file;
    private InputStream in;
    private long offset;

    AofReader(Path path) throws IOException {
        this.path = path;
        file = FileChannel.open(path);
        in = new BufferedInputStream(Channels.newInputStream(file));
    }

    Path path() {
        return path;
    }

    long offset() {
        return offset;
    }

    void seek(long position) throws IOException {
        offset = position;
        in = new BufferedInputStream(Channels.newInputStream(file.position(position)));
    }

    /** Returns the length of the RDB preamble, or 0 if there is none. */
    long preambleBytes() throws IOException {
        seek(0);
        if (!new String(in.readNBytes(MAGIC_BYTES), StandardCharsets.ISO_8859_1).matches("REDIS\\d|VALKEY")) {
            return 0;
        }
        seek(0);
        try (PageHeap pages = new PageHeap(PageHeap.RANGE)) {
            return new RdbWalk(pages, Integer.MAX_VALUE)
                    .run(SnapshotSource.of(in), _ -> {})
                    .bytes();
        } catch (RdbFormatException e) {
            if (String.valueOf(e.getMessage()).contains("more bytes follow")) {
                return e.offset(); // the server verifies the checksum when it loads the preamble
            }
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads to the end, and returns where a last, incomplete command or transaction begins, or else the file's size.
     */
    long completeBytes() throws IOException {
        long complete = offset;
        boolean isInMulti = false;
        try {
            for (long size = file.size(); offset < size; ) {
                String name = next() instanceof AofCommand command ? command.name() : "";
                isInMulti = name.equals("MULTI") || (isInMulti && !name.equals("EXEC"));
                complete = isInMulti ? complete : offset;
            }
        } catch (EOFException _) {
            // The server crashed during a write.
        }
        return complete;
    }

    /**
     * Returns the next command, or null for an annotation such as a timestamp.
     *
     * @throws EOFException if the file ends first
     */
    @Nullable AofCommand next() throws IOException {
        long start = offset;
        int first = read();
        if (first == '#') {
            while (read() != '\n') {
                // Annotations do not affect the data.
            }
            return null;
        }
        require(first == '*');
        int count = number();
        List<byte[]> head = new ArrayList<>();
        long tailStart = offset;
        for (int i = 0; i < count; i++) {
            require(read() == '$');
            int length = number();
            offset += length;
            if (offset - start <= HEAD_BYTES) {
                head.add(in.readNBytes(length));
                tailStart = offset + 2;
            } else {
                in.skipNBytes(length);
            }
            require(read() == '\r' && read() == '\n');
        }
        require(!head.isEmpty());
        return new AofCommand(start, head, count - head.size(), tailStart, offset);
    }

    private int number() throws IOException {
        long value = 0;
        for (int digit = read(); digit != '\r'; digit = read()) {
            value = 10 * value + digit - '0';
            require(digit >= '0' && digit <= '9' && value <= Integer.MAX_VALUE);
        }
        require(read() == '\n');
        return (int) value;
    }

    private int read() throws IOException {
        int next = in.read();
        if (next < 0) {
            throw new EOFException(path + " ends unexpectedly");
        }
        offset++;
        return next;
    }

    private void require(boolean isValid) throws IOException {
        if (!isValid) {
            throw new IOException(path + " is damaged at offset " + (offset - 1)
                    + ". Back it up, and repair it with 'redis-check-aof --fix'");
        }
    }

    /** Copies a range of the file without moving this reader. */
    void copy(long from, long to, OutputStream out) throws IOException {
        for (long at = from; at < to; ) {
            long copied = file.transferTo(at, to - at, Channels.newChannel(out));
            if (copied == 0) {
                throw new EOFException(path + " ends unexpectedly");
            }
            at += copied;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
