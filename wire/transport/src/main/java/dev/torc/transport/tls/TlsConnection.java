package dev.torc.transport.tls;

import dev.torc.memory.Memory;
import dev.torc.transport.BusyHandler;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import dev.torc.transport.SocketInfo;
import java.security.cert.X509Certificate;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection's TLS: the handler of an encrypted socket, and the connection of a handler that sees only plaintext.
 *
 * <pre>
 *   socket → [undecrypted] → decrypt → [unread] → handler → encrypt → [unsent] → socket
 * </pre>
 *
 * A usual turn works in the loop's {@link Scratch} alone. The three backlogs hold only what a turn leaves over: an
 * incomplete record, input that the handler does not want yet, and output that the socket has not taken.
 */
final class TlsConnection implements ConnectionHandler, Connection {
    /** A handshake that waits for its turn stops reading beyond this size. */
    static final int HELD_BYTES_MAX = 8 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(TlsConnection.class);

    /** Only a peer that keeps requesting key updates without reading exceeds this. */
    private static final int UNSENT_BYTES_MAX = 2 * Scratch.CHUNK_BYTES;

    /** Covers a record's header, padding and authentication tag. */
    private static final int OVERHEAD_BYTES = 256;

    private final TlsLoop loop;
    private final Connection raw;
    private final RecordCodec codec;
    private final Scratch scratch;

    /** Whether the link uses a {@link dev.torc.transport.peer.PeerKey}, whose certificate names no user. */
    private final boolean isPeer;

    private final Backlog undecrypted = new Backlog();
    private final Backlog unread = new Backlog();
    private final Backlog unsent = new Backlog();

    @SuppressWarnings("NullAway.Init") // the handler is created for this object, before any other call
    private ConnectionHandler handler;

    /** Null once the handshake has succeeded. */
    private @Nullable Handshake handshake;

    /** The part of the scratch records that this turn has yet to send. Empty unless {@link #unsent} is. */
    private int outputStart;

    private int outputEnd;

    private boolean hasInputEnded;

    /** Whether nothing may follow the records that are already encrypted. */
    private boolean hasOutputEnded;

    TlsConnection(TlsLoop loop, Connection raw, RecordCodec codec, boolean isPeer) {
        this.isPeer = isPeer;
        this.loop = loop;
        this.raw = raw;
        this.codec = codec;
        this.scratch = loop.scratch();
    }

    void open(ConnectionHandler opened) {
        handler = opened;
        handshake = new Handshake(loop, this);
    }

    /** Begins a client's handshake. */
    void greet() {
        try {
            codec.greet(scratch, unsent);
        } catch (SSLException e) {
            fail(e, scratch);
        }
    }

    /** Sends bytes in clear, before the handshake. */
    void precede(byte[] bytes) {
        unsent.add(bytes, bytes.length);
    }

    /** Gives up TLS before the handshake, and returns the handler, which then serves the socket itself. */
    ConnectionHandler bypass() {
        Objects.requireNonNull(handshake).end();
        codec.free();
        return handler;
    }

    // ---- input

    @Override
    public long readAddress() {
        return scratch.records;
    }

    @Override
    public int readCapacity() {
        return handshake == null ? Scratch.CHUNK_BYTES : HELD_BYTES_MAX;
    }

    @Override
    public boolean wantsRead() {
        if (hasInputEnded || hasOutputEnded) {
            return false;
        }
        return handshake == null
                ? unread.isEmpty() && handler.wantsRead()
                : !handshake.isQueued() || undecrypted.length() <= HELD_BYTES_MAX;
    }

    @Override
    public void received(int bytes) {
        if (handshake != null) {
            undecrypted.add(scratch.records, bytes);
            handshake.inputArrived();
            return;
        }
        int length = decrypt(scratch.records, bytes, scratch);
        int taken = unread.isEmpty() ? deliver(scratch.plaintext, length) : 0;
        unread.add(scratch.plaintext + taken, length - taken);
    }

    void continueHandshake() {
        try {
            unread.add(scratch.plaintext, decrypt(0, 0, scratch));
            raw.wake();
        } catch (RuntimeException e) {
            LOG.error("Connection {} closed: its TLS handshake failed", remoteAddress(), e);
            closeNow();
        }
    }

    /**
     * Decrypts all whole records, with at most a chunk of new bytes, and returns the length of the scratch plaintext.
     */
    private int decrypt(long input, int bytes, Scratch buffers) {
        boolean isContinued = !undecrypted.isEmpty();
        if (isContinued) {
            undecrypted.add(input, bytes);
        }
        long start = isContinued ? undecrypted.address() : input;
        int length = isContinued ? undecrypted.length() : bytes;
        int done = 0;
        int produced = 0;
        Objects.checkIndex(length, Scratch.BUFFER_BYTES); // plaintext is never longer than its records
        try {
            while (!hasInputEnded && !hasOutputEnded && length - done >= RecordCodec.HEADER_BYTES) {
                int recordLength = RecordCodec.lengthAt(start + done);
                if (recordLength > length - done) {
                    break;
                }
                produced += decryptRecord(start + done, recordLength, buffers.plaintext + produced, buffers);
                done += recordLength;
            }
        } catch (SSLException e) {
            fail(e, buffers);
        }
        if (hasInputEnded || hasOutputEnded) {
            undecrypted.clear();
        } else if (isContinued) {
            undecrypted.remove(done);
        } else {
            undecrypted.add(start + done, length - done);
        }
        return hasOutputEnded ? 0 : produced;
    }

    private int decryptRecord(long record, int length, long to, Scratch buffers) throws SSLException {
        int produced = codec.decrypt(record, length, to, buffers, unsent);
        if (produced == RecordCodec.END_OF_INPUT) {
            hasInputEnded = true;
            hasOutputEnded = handshake != null;
            return 0;
        }
        if (unsent.length() > UNSENT_BYTES_MAX) {
            closeNow();
            throw new SSLException("the peer does not read the responses to its TLS messages");
        }
        if (handshake != null && codec.isEstablished()) {
            handshake.end();
            handshake = null;
            if (!isPeer && codec.clientCertificate() instanceof X509Certificate certificate) {
                handler.identified(certificate);
            }
        }
        if (handshake != null && produced > 0) {
            throw new SSLException("data arrived before the end of the handshake");
        }
        return produced;
    }

    /** Returns how much of some plaintext the handler has taken. */
    private int deliver(long plaintext, int length) {
        int done = 0;
        while (done < length && acceptsInput()) {
            int bytes = Math.min(handler.readCapacity(), length - done);
            if (bytes <= 0) {
                throw new IllegalStateException("read capacity, " + bytes + " (expected: at least 1)");
            }
            Memory.copy(plaintext + done, handler.readAddress(), bytes);
            handler.received(bytes);
            done += bytes;
        }
        return done;
    }

    private boolean acceptsInput() {
        return !hasOutputEnded && !handler.wantsClose() && !handler.wantsTurn() && handler.wantsRead();
    }

    @Override
    public boolean wantsTurn() {
        return handler.wantsTurn() || (!unread.isEmpty() && acceptsInput());
    }

    @Override
    public void turn() {
        if (handler.wantsTurn()) {
            handler.turn();
        } else {
            unread.remove(deliver(unread.address(), unread.length()));
        }
    }

    // ---- output

    @Override
    public boolean hasOutput() {
        return !unsent.isEmpty() || (handshake == null && !hasOutputEnded && (handler.hasOutput() || isDone()));
    }

    @Override
    public int outputLength() {
        if (unsent.isEmpty() && outputStart == outputEnd && handshake == null && !hasOutputEnded) {
            encryptChunk();
        }
        return unsent.isEmpty() ? outputEnd - outputStart : unsent.length();
    }

    private void encryptChunk() {
        int end = 0;
        try {
            int waiting;
            while (end < Scratch.CHUNK_BYTES - 2 * OVERHEAD_BYTES && (waiting = handler.outputLength()) > 0) {
                int bytes = Math.min(
                        waiting, Math.min(RecordCodec.PLAINTEXT_BYTES_MAX, Scratch.CHUNK_BYTES - OVERHEAD_BYTES - end));
                end += codec.encrypt(
                        handler.outputAddress(), bytes, scratch.records + end, Scratch.BUFFER_BYTES - end, scratch);
                handler.sent(bytes);
            }
        } catch (SSLException e) {
            closeNow();
            fail(e, scratch);
        }
        outputStart = 0;
        outputEnd = end;
        if (end == 0 && isDone()) {
            endOutput(scratch);
        }
    }

    @Override
    public long outputAddress() {
        return unsent.isEmpty() ? scratch.records + outputStart : unsent.address();
    }

    @Override
    public void sent(int bytes) {
        if (unsent.isEmpty()) {
            outputStart += bytes;
        } else {
            unsent.remove(bytes);
        }
    }

    @Override
    public void flushed() {
        unsent.add(scratch.records + outputStart, outputEnd - outputStart);
        outputStart = outputEnd;
        handler.flushed();
    }

    // ---- the end

    /** Whether the connection closes as soon as the handler's output is sent. */
    private boolean isDone() {
        return handler.wantsClose() || (hasInputEnded && !wantsTurn() && !handler.owesReply(true));
    }

    @Override
    public boolean wantsClose() {
        return hasOutputEnded || (handler.wantsClose() && (handshake == null || !handler.hasOutput()));
    }

    @Override
    public boolean owesReply(boolean ended) {
        return handshake == null ? handler.owesReply(ended) : handshake.mayHoldRequests();
    }

    @Override
    public boolean outlivesPeer() {
        return handshake == null && handler.outlivesPeer();
    }

    @Override
    public boolean addTrailer() {
        if (handshake == null) {
            endOutput(scratch);
        }
        return !unsent.isEmpty();
    }

    private void fail(SSLException cause, Scratch buffers) {
        LOG.info("Connection from {} closed: {}", remoteAddress(), cause.toString());
        endOutput(buffers);
    }

    private void endOutput(Scratch buffers) {
        if (!hasOutputEnded) {
            hasOutputEnded = true;
            try {
                codec.finish(buffers, unsent);
            } catch (SSLException e) {
                LOG.debug("Connection {} closes without a TLS alert", remoteAddress(), e);
            }
        }
    }

    @Override
    public void closed() {
        if (handshake != null) {
            handshake.end();
        }
        release();
        handler.closed();
    }

    void release() {
        hasOutputEnded = true;
        undecrypted.clear();
        unread.clear();
        unsent.clear();
        codec.free();
        if (!isPeer) {
            loop.released(this);
        }
    }

    // ---- while a long turn holds up the loop

    /** Lets a busy handler answer some encrypted input, and returns how much of that is consumed. */
    int attend(BusyHandler busyHandler, long input, int length, Scratch buffers, Backlog response) {
        int consumed = unread.length() < Scratch.CHUNK_BYTES ? Math.min(length, Scratch.CHUNK_BYTES / 2) : 0;
        unread.add(buffers.plaintext, decrypt(input, consumed, buffers));
        int answered =
                unread.isEmpty() || hasOutputEnded ? 0 : busyHandler.answer(handler, unread.address(), unread.length());
        unread.remove(answered);
        try {
            for (int done = 0;
                    answered > 0 && done < busyHandler.replyLength();
                    done += RecordCodec.PLAINTEXT_BYTES_MAX) {
                int bytes = Math.min(busyHandler.replyLength() - done, RecordCodec.PLAINTEXT_BYTES_MAX);
                unsent.add(
                        buffers.records,
                        codec.encrypt(
                                busyHandler.replyAddress() + done,
                                bytes,
                                buffers.records,
                                Scratch.BUFFER_BYTES,
                                buffers));
            }
        } catch (SSLException e) {
            fail(e, buffers);
        }
        response.add(unsent.address(), unsent.length());
        unsent.clear();
        raw.wake();
        return consumed;
    }

    // ---- as the handler sees it

    @Override
    public EventLoop loop() {
        return raw.loop();
    }

    @Override
    public SocketInfo socket() {
        return raw.socket();
    }

    @Override
    public boolean isNearTransportLimit() {
        return !isPeer && loop.isNearLimit();
    }

    @Override
    public long bufferedBytes() {
        return raw.bufferedBytes() + undecrypted.capacity() + unread.capacity() + unsent.capacity();
    }

    @Override
    public void closeNow() {
        hasOutputEnded = true;
        raw.closeNow();
    }

    @Override
    public void wake() {
        raw.wake();
    }

    @Override
    public void replaceHandler(ConnectionHandler next) {
        handler = next;
        wake();
    }

    @Override
    public void farewell(byte[] bytes) {
        // Nothing can be sent before the handshake.
    }
}
