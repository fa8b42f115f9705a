package dev.torc.transport.tls;

import dev.torc.transport.BusyHandler;
import dev.torc.transport.ConnectionHandler;

/**
 * Lets a {@link BusyHandler} answer plain and TLS clients alike. A TLS client can have a response without new input,
 * because its handshake may have been queued when the loop was held up.
 */
public final class TlsBusyHandler implements BusyHandler {
    private final BusyHandler plain;
    private final Backlog response = new Backlog();

    /** The loop's own buffers may hold the rest of the long turn's input. */
    private final Scratch scratch = new Scratch();

    public TlsBusyHandler(BusyHandler plain) {
        this.plain = plain;
    }

    /** Whether a connection uses TLS, which a peer also does on a plain port. */
    public static boolean isEncrypted(ConnectionHandler handler) {
        return handler instanceof TlsConnection;
    }

    public boolean wraps(BusyHandler other) {
        return plain.equals(other);
    }

    @Override
    public int answer(ConnectionHandler handler, long address, int length) {
        response.clear();
        if (handler instanceof PeerGate gate) {
            if (!gate.startsTls(address, length)) {
                return answer(gate.inner(), address, length);
            }
            int _ = answer(gate.inner(), address, 0); // sends the reply
            return length;
        }
        if (handler instanceof TlsConnection tls) {
            return tls.socket().outgoing() ? 0 : tls.attend(plain, address, length, scratch, response);
        }
        int answered = length == 0 ? 0 : plain.answer(handler, address, length);
        if (answered > 0 && plain.replyLength() > 0) {
            response.add(plain.replyAddress(), plain.replyLength());
        }
        return answered;
    }

    @Override
    public long replyAddress() {
        return response.address();
    }

    @Override
    public int replyLength() {
        return response.length();
    }
}
