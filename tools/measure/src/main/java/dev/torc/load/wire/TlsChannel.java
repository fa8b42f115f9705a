package dev.torc.load.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** A connection with TLS. The first write makes the handshake, and the socket must still block then. */
final class TlsChannel extends ServerChannel {
    private final SSLEngine engine;

    /** Encrypted bytes that have come, before its position. */
    private final ByteBuffer received;

    /** Decrypted bytes that nobody has read yet, behind its position. */
    private final ByteBuffer unread;

    /** Encrypted bytes that the socket has not taken yet, behind its position. */
    private final ByteBuffer unsent;

    private boolean hasShakenHands;

    TlsChannel(SocketChannel socket, SSLEngine engine) {
        super(socket);
        this.engine = engine;
        engine.setUseClientMode(true);
        int recordBytes = engine.getSession().getPacketBufferSize();
        received = ByteBuffer.allocate(recordBytes);
        unread = ByteBuffer.allocate(2 * recordBytes).flip(); // the engine also wants room for an incomplete record
        unsent = ByteBuffer.allocate(recordBytes).flip();
    }

    private void shakeHands() throws IOException {
        engine.beginHandshake();
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                sendRecord(ByteBuffer.allocate(0));
            } else if (!decryptRecord() && (engine.isInboundDone() || super.read(received) < 0)) {
                throw new SSLException("the server has ended the handshake (expected: a port with TLS)");
            }
        }
        hasShakenHands = true;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        if (!hasShakenHands) {
            shakeHands();
        }
        int before = from.position();
        if (hasUnsent()) {
            super.write(unsent);
        }
        while (from.hasRemaining() && !hasUnsent()) {
            sendRecord(from);
        }
        return from.position() - before;
    }

    @Override
    public boolean hasUnsent() {
        return unsent.hasRemaining();
    }

    private void sendRecord(ByteBuffer from) throws IOException {
        SSLEngineResult result = engine.wrap(from, unsent.clear());
        unsent.flip();
        if (!isDone(result)) {
            throw new SSLException("the server has closed the connection");
        }
        super.write(unsent);
    }

    /** Decrypts all whole records that it takes from the socket, because a selector would not tell of them again. */
    @Override
    public int read(ByteBuffer to) throws IOException {
        while (!unread.hasRemaining()) {
            int count = engine.isInboundDone() ? -1 : super.read(received);
            if (count <= 0) {
                return count;
            }
            while (decryptRecord()) {}
        }
        int count = Math.min(unread.remaining(), to.remaining());
        to.put(to.position(), unread, unread.position(), count).position(to.position() + count);
        unread.position(unread.position() + count);
        return count;
    }

    /** Returns false if no whole record has come. */
    private boolean decryptRecord() throws SSLException {
        SSLEngineResult result = engine.unwrap(received.flip(), unread.compact());
        received.compact();
        unread.flip();
        return isDone(result) && result.bytesConsumed() > 0;
    }

    /** Runs what the engine has left to do for a record. Returns false if there was no record. */
    private boolean isDone(SSLEngineResult result) throws SSLException {
        if (result.getStatus() == Status.BUFFER_OVERFLOW) {
            throw new SSLException("a record of more than " + received.capacity() + " bytes");
        }
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        return result.getStatus() == Status.OK;
    }
}
