package dev.torc.transport.tls;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.internal.tcnative.SSL;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import javax.net.ssl.SSLException;

/**
 * Leaves only the handshake to Netty's engine, and then calls BoringSSL directly on the event loop's buffers. The
 * engine would allocate for each record, and would stop sending replies as soon as the client sends
 * {@code close_notify}.
 */
final class BoringSslCodec extends RecordCodec {
    private static final VarHandle NETWORK_BIO = networkBio();

    private final ReferenceCountedOpenSslEngine engine;
    private final long ssl;

    /** The library's view of the network. Each call first points it at a buffer. */
    private final long bio;

    BoringSslCodec(ReferenceCountedOpenSslEngine engine) {
        super(engine);
        this.engine = engine;
        this.ssl = engine.sslPointer();
        this.bio = (long) NETWORK_BIO.get(engine);
    }

    private static VarHandle networkBio() {
        try {
            return MethodHandles.privateLookupIn(ReferenceCountedOpenSslEngine.class, MethodHandles.lookup())
                    .findVarHandle(ReferenceCountedOpenSslEngine.class, "networkBIO", long.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Netty has another engine", e);
        }
    }

    @Override
    int decrypt(long record, int length, long to, Scratch scratch, Backlog unsent) throws SSLException {
        if (!isEstablished()) {
            return super.decrypt(record, length, to, scratch, unsent);
        }
        SSL.bioSetByteBuffer(bio, record, length, false);
        int result = SSL.readFromSSL(ssl, to, PLAINTEXT_BYTES_MAX);
        if (result > 0) {
            return result;
        }
        int error = SSL.getError(ssl, result);
        if (error == SSL.SSL_ERROR_ZERO_RETURN) {
            return END_OF_INPUT;
        }
        if (error == SSL.SSL_ERROR_WANT_READ) {
            return 0; // such as a key update, which the next write acknowledges
        }
        throw failure();
    }

    @Override
    int encrypt(long from, int length, long to, int room, Scratch scratch) throws SSLException {
        SSL.bioSetByteBuffer(bio, to, room, true);
        for (int done = 0; done < length; ) {
            int result = SSL.writeToSSL(ssl, from + done, length - done);
            if (result <= 0) {
                throw failure();
            }
            done += result;
        }
        return room - SSL.bioLengthByteBuffer(bio);
    }

    @Override
    void finish(Scratch scratch, Backlog unsent) throws SSLException {
        if (!isEstablished()) {
            super.finish(scratch, unsent);
            return;
        }
        if (engine.sslPointer() == 0) {
            return; // the engine frees the connection if the handshake's last step fails
        }
        SSL.bioSetByteBuffer(bio, scratch.records, Scratch.BUFFER_BYTES, true);
        SSL.bioFlushByteBuffer(bio);
        SSL.shutdownSSL(ssl);
        SSL.clearError();
        unsent.add(scratch.records, Scratch.BUFFER_BYTES - SSL.bioLengthByteBuffer(bio));
    }

    private static SSLException failure() {
        SSLException failure = new SSLException(SSL.getLastError());
        SSL.clearError();
        return failure;
    }

    @Override
    void free() {
        engine.release();
    }
}
