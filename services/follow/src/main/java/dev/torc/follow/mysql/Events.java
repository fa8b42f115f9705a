package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The events that a server sends to a replica. It unpacks MySQL's compressed transactions, one event at a time. Of a
 * large event it keeps only the beginning, so that no row can exhaust the memory.
 */
final class Events implements AutoCloseable {
    static final int BODY_MAX = 16 << 20;

    private static final int ROTATE = 4;
    private static final int FORMAT_DESCRIPTION = 15;
    private static final int COMPRESSED_TRANSACTION = 40;
    private static final int HEADER_BYTES = 19;
    private static final int CHECKSUM_BYTES = 4;
    private static final int ZSTD = 0;

    /** How soon a quiet server sends a heartbeat. Each ends a wait for the next event. */
    private static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(25);

    /**
     * @param end the low 32 bits of the offset behind it
     * @param isWhole whether the body has all of it
     */
    record Event(int type, long serverId, long end, int flags, Bytes body, boolean isWhole) {}

    private final Session session;
    private int checksumBytes = CHECKSUM_BYTES;
    private LogPlace file = LogPlace.NONE;

    /** The content of the compressed transaction that is being read, and how many of its bytes are left. */
    private InputStream inner = InputStream.nullInputStream();

    private long innerBytes;

    /** This object closes the session. */
    Events(Session session, Gtids start) throws IOException {
        this.session = session;
        try {
            session.run("SET @master_binlog_checksum = 'CRC32', @source_binlog_checksum = 'CRC32',"
                    + " @master_heartbeat_period = " + HEARTBEAT_NS + ", @source_heartbeat_period = " + HEARTBEAT_NS);
            // The server ends an older stream with the same id. People give their replicas low ones.
            session.dialect().askForLog(session, ThreadLocalRandom.current().nextLong(1L << 31, 1L << 32), start);
        } catch (IOException e) {
            session.close();
            throw e;
        }
    }

    /** Whether the next event has begun to arrive. */
    boolean hasNext() throws IOException {
        return innerBytes > 0 || session.hasInput();
    }

    /** Returns the beginning of the file that the events come from. */
    LogPlace file() {
        return file;
    }

    Event next() throws IOException {
        if (innerBytes > 0) {
            return nextInner();
        }
        Message message = session.receive();
        int first = message.read();
        if (first == Session.ERROR) {
            throw Session.refusal(message.readAllBytes());
        } else if (first != 0) {
            throw new EOFException("the server closed the change stream");
        }
        byte[] header = message.readNBytes(HEADER_BYTES);
        if (typeOf(header) == COMPRESSED_TRANSACTION) {
            unpack(message);
            return nextInner();
        }
        Event event = read(header, message, typeOf(header) == FORMAT_DESCRIPTION ? 0 : checksumBytes);
        message.close();
        if (event.type == FORMAT_DESCRIPTION) {
            byte[] body = event.body.rest(); // it ends in the kind of checksum, and room for one
            checksumBytes = body[body.length - CHECKSUM_BYTES - 1] == 0 ? 0 : CHECKSUM_BYTES;
        } else if (event.type == ROTATE) {
            event.body.skip(Long.BYTES);
            file = LogPlace.of(new String(event.body.rest(), UTF_8), 0);
        }
        return event;
    }

    private static int typeOf(byte[] header) throws IOException {
        Bytes bytes = new Bytes(header);
        bytes.skip(4);
        return bytes.octet();
    }

    private static long lengthOf(byte[] header) throws IOException {
        Bytes bytes = new Bytes(header);
        bytes.skip(9);
        return bytes.number(4);
    }

    private static Event read(byte[] header, InputStream input, int trailing) throws IOException {
        long length = lengthOf(header) - HEADER_BYTES - trailing;
        byte[] body = input.readNBytes(Math.clamp(length, 0, BODY_MAX));
        input.skipNBytes(length - body.length);
        Bytes bytes = new Bytes(header);
        bytes.skip(5);
        long serverId = bytes.number(4);
        bytes.skip(4);
        return new Event(
                typeOf(header), serverId, bytes.number(4), (int) bytes.number(2), new Bytes(body), length <= BODY_MAX);
    }

    /** Reads the fields before the content: 1 is its size, 2 its compression, 3 its size when unpacked. */
    private void unpack(Message message) throws IOException {
        Map<Integer, Long> fields = new HashMap<>();
        for (int field = message.read(); field > 0; field = message.read()) {
            fields.put(field, new Bytes(message.readNBytes(Math.max(0, message.read()))).packed());
        }
        boolean isCompressed = fields.getOrDefault(2, -1L) == ZSTD;
        inner = isCompressed ? new ZstdInputStreamNoFinalizer(message) : message;
        innerBytes = fields.getOrDefault(isCompressed ? 3 : 1, 0L);
    }

    private Event nextInner() throws IOException {
        byte[] header = inner.readNBytes(HEADER_BYTES);
        Event event = read(header, inner, 0);
        innerBytes -= lengthOf(header);
        if (innerBytes <= 0) {
            inner.close();
        }
        return event;
    }

    /** Unpacks the rest of one of MariaDB's compressed events. Returns null if that is too large. */
    static byte @Nullable [] inflated(Bytes body) throws IOException {
        long length = body.bigEndian(body.octet() & 7);
        if (length > BODY_MAX) {
            return null;
        }
        try (InputStream input = new InflaterInputStream(new ByteArrayInputStream(body.rest()))) {
            return input.readNBytes((int) length);
        }
    }

    @Override
    public void close() {
        session.close();
        try {
            inner.close();
        } catch (IOException _) {
            // The rest of a transaction cannot be skipped any more. The decompressor's memory is free all the same.
        }
    }
}
