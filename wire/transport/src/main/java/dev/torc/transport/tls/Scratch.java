package dev.torc.transport.tls;

import dev.torc.memory.NativeBuffer;
import java.nio.ByteBuffer;

/** The buffers that all TLS connections of one thread share. Their contents last for one connection's turn. */
final class Scratch {
    /** How much one turn reads, and how much is encrypted ahead of the socket. */
    static final int CHUNK_BYTES = 64 << 10;

    /** A chunk can complete an earlier record, and the library can add records of its own. */
    static final int BUFFER_BYTES = CHUNK_BYTES + 2 * RecordCodec.RECORD_BYTES_MAX;

    private final NativeBuffer memory = NativeBuffer.automatic(2L * BUFFER_BYTES);

    /** Holds a turn's received records, and later those that it sends. */
    final long records = memory.address();

    final long plaintext = records + BUFFER_BYTES;

    // The JDK's ciphers work on arrays. It accepts records of twice the standard size, and then wants room for them.
    final ByteBuffer engineInput = ByteBuffer.allocate(RecordCodec.RECORD_BYTES_MAX);
    final ByteBuffer engineOutput = ByteBuffer.allocate(2 * RecordCodec.RECORD_BYTES_MAX);
}
