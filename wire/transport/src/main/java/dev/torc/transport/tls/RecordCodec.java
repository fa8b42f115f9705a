package dev.torc.transport.tls;

import dev.torc.memory.Memory;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Encrypts and decrypts the records of one connection with an {@link SSLEngine}, which also runs the handshake. */
@SuppressWarnings("ByteBufferBackingArray") // the scratch buffers are whole arrays
sealed class RecordCodec permits BoringSslCodec {
    static final int HEADER_BYTES = 5;
    static final int PLAINTEXT_BYTES_MAX = 16 << 10;
    static final int RECORD_BYTES_MAX = HEADER_BYTES + PLAINTEXT_BYTES_MAX + 2048;

    /** The result of decrypting the peer's {@code close_notify}. */
    static final int END_OF_INPUT = -1;

    private static final int FIRST_CONTENT_TYPE = 20;
    private static final int ALERT = 21;
    private static final int LAST_CONTENT_TYPE = 23;
    private static final int MAJOR_VERSION = 3;

    private final SSLEngine engine;
    private boolean isEstablished;

    RecordCodec(SSLEngine engine) {
        this.engine = engine;
    }

    /** Returns the length of the record that begins with a complete header. */
    static int lengthAt(long header) throws SSLException {
        int type = Memory.getUnsignedByte(header);
        int length = HEADER_BYTES + (Memory.getUnsignedByte(header + 3) << 8 | Memory.getUnsignedByte(header + 4));
        if (type < FIRST_CONTENT_TYPE
                || type > LAST_CONTENT_TYPE
                || Memory.getUnsignedByte(header + 1) != MAJOR_VERSION
                || length > RECORD_BYTES_MAX) {
            throw new SSLException("not a TLS record; the peer may be configured without TLS");
        }
        return length;
    }

    final boolean isEstablished() {
        return isEstablished;
    }

    /** Begins a client's handshake. */
    final void greet(Scratch scratch, Backlog unsent) throws SSLException {
        engine.beginHandshake();
        advance(scratch, unsent);
    }

    /**
     * Decrypts one whole record, and returns the length of its plaintext or {@link #END_OF_INPUT}.
     *
     * @param unsent gets the records with which TLS itself responds
     */
    int decrypt(long record, int length, long to, Scratch scratch, Backlog unsent) throws SSLException {
        if (isEstablished && Memory.getUnsignedByte(record) == ALERT) {
            // Only TLS 1.2 shows this type. Its engine would close both directions, while replies are still owed.
            return END_OF_INPUT;
        }
        ByteBuffer input = load(record, length, scratch);
        int produced = 0;
        while (input.hasRemaining()) {
            SSLEngineResult result = noted(engine.unwrap(input, scratch.engineOutput.clear()));
            produced += unload(scratch, to + produced, RECORD_BYTES_MAX - produced);
            boolean hasAdvanced = advance(scratch, unsent);
            if (engine.isInboundDone()) {
                return END_OF_INPUT;
            }
            if (result.bytesConsumed() == 0 && !hasAdvanced) {
                throw new SSLException("cannot decrypt a record: " + result.getStatus());
            }
        }
        if (!isEstablished) {
            // Netty's engine reports the end of a handshake only in the next call.
            noted(engine.unwrap(input, scratch.engineOutput.clear()));
            advance(scratch, unsent);
        }
        return produced;
    }

    /** Encrypts up to {@link #PLAINTEXT_BYTES_MAX} bytes, and returns the length of the records. */
    int encrypt(long from, int length, long to, int room, Scratch scratch) throws SSLException {
        ByteBuffer input = load(from, length, scratch);
        int produced = 0;
        while (input.hasRemaining()) {
            SSLEngineResult result = engine.wrap(input, scratch.engineOutput.clear());
            if (result.bytesProduced() == 0) {
                throw new SSLException("cannot encrypt a record: " + result.getStatus());
            }
            produced += unload(scratch, to + produced, room - produced);
        }
        return produced;
    }

    /** Adds the last record: a {@code close_notify}, or the alert about a failure. */
    void finish(Scratch scratch, Backlog unsent) throws SSLException {
        engine.closeOutbound();
        advance(scratch, unsent);
    }

    /** Returns the certificate that a client has presented in its handshake, or null. */
    final @Nullable X509Certificate clientCertificate() {
        if (!engine.getNeedClientAuth() && !engine.getWantClientAuth()) {
            return null;
        }
        try {
            return (X509Certificate) engine.getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException _) {
            return null;
        }
    }

    /** Frees native memory. No other call may follow. */
    void free() {}

    /** Lets the engine work until it needs input. Returns whether it did anything. */
    private boolean advance(Scratch scratch, Backlog unsent) throws SSLException {
        boolean hasAdvanced = false;
        while (step(scratch, unsent)) {
            hasAdvanced = true;
        }
        return hasAdvanced;
    }

    private boolean step(Scratch scratch, Backlog unsent) throws SSLException {
        HandshakeStatus status = engine.getHandshakeStatus();
        if (status == HandshakeStatus.NEED_TASK && engine.getDelegatedTask() instanceof Runnable task) {
            task.run();
            return true;
        }
        if (status != HandshakeStatus.NEED_WRAP) {
            return false;
        }
        int produced = noted(engine.wrap(ByteBuffer.allocate(0), scratch.engineOutput.clear()))
                .bytesProduced();
        unsent.add(scratch.engineOutput.array(), produced);
        return produced > 0;
    }

    private SSLEngineResult noted(SSLEngineResult result) {
        isEstablished |= result.getHandshakeStatus() == HandshakeStatus.FINISHED
                && result.getStatus() != SSLEngineResult.Status.CLOSED;
        return result;
    }

    private static ByteBuffer load(long from, int length, Scratch scratch) {
        ByteBuffer input = scratch.engineInput.clear().limit(length);
        Memory.copy(from, input.array(), 0, length);
        return input;
    }

    private static int unload(Scratch scratch, long to, int room) throws SSLException {
        int length = scratch.engineOutput.position();
        if (length > room) {
            throw new SSLException("TLS produced " + length + " bytes where " + room + " fit");
        }
        Memory.copy(scratch.engineOutput.array(), 0, to, length);
        return length;
    }
}
