package dev.torc.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Netty's TLS handler, changed so that an incomplete record takes little more memory than its bytes. The handler also
 * reports that memory.
 */
sealed class TlsHandler extends SslHandler permits BoringSslHandler {
    TlsHandler(SSLEngine engine) {
        super(engine);
        setCumulator(TlsHandler::cumulate);
    }

    /**
     * Copies an incomplete record to a buffer of its size. Netty would keep the whole read buffer: one byte from each
     * of ten thousand clients would hold ten thousand of them.
     */
    private static ByteBuf cumulate(ByteBufAllocator buffers, ByteBuf before, ByteBuf input) {
        ByteBuf kept = input;
        int bytes = input.readableBytes();
        if (!before.isReadable() && bytes <= input.capacity() / 2) {
            kept = buffers.directBuffer(bytes);
            kept.writeBytes(input);
            input.release();
        }
        return MERGE_CUMULATOR.cumulate(buffers, before, kept);
    }

    /** Returns the certificate that a client has shown in its handshake, or null. */
    @Nullable X509Certificate clientCertificate() {
        if (!engine().getNeedClientAuth() && !engine().getWantClientAuth()) {
            return null;
        }
        try {
            return (X509Certificate) engine().getSession().getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException _) {
            return null;
        }
    }

    /** Returns the memory of incomplete records in bytes. */
    int inputBytes() {
        return actualReadableBytes() == 0 ? 0 : internalBuffer().capacity();
    }
}
