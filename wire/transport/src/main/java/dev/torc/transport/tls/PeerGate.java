package dev.torc.transport.tls;

import dev.torc.memory.Memory;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.HandlerFactory;
import dev.torc.transport.peer.PeerKey;
import dev.torc.transport.peer.PeerTls;

/**
 * Stands before a new client's handler until its first input. If that is a {@link PeerTls.Request}, the handler is
 * closed, and another one is opened behind TLS. Either way the gate then leaves the connection.
 */
final class PeerGate implements ConnectionHandler {
    private final TlsLoop loop;
    private final Connection raw;
    private final HandlerFactory handlers;
    private ConnectionHandler inner;
    private boolean hasLeft;
    private long input;

    PeerGate(TlsLoop loop, Connection raw, HandlerFactory handlers, ConnectionHandler inner) {
        this.loop = loop;
        this.raw = raw;
        this.handlers = handlers;
        this.inner = inner;
    }

    ConnectionHandler inner() {
        return inner;
    }

    @Override
    public void received(int bytes) {
        if (hasLeft || !startsTls(input, bytes)) {
            leave();
            inner.received(bytes);
        }
    }

    /** Returns whether the input is a request for TLS, which has then been granted. */
    boolean startsTls(long address, int length) {
        PeerKey key =
                length == PeerTls.REQUEST_BYTES ? loop.peers().requestedBy(Memory.toArray(address, length)) : null;
        if (key == null) {
            return false;
        }
        if (loop.acceptPeer(raw, key, handlers) instanceof TlsConnection tls) {
            ConnectionHandler unused = inner;
            inner = tls;
            leave();
            raw.loop().execute(unused::closed); // not now, because a script may be holding up the loop
        } else {
            raw.closeNow();
        }
        return true;
    }

    private void leave() {
        if (!hasLeft) {
            hasLeft = true;
            raw.replaceHandler(inner);
        }
    }

    @Override
    public long readAddress() {
        input = inner.readAddress();
        return input;
    }

    @Override
    public int readCapacity() {
        return inner.readCapacity();
    }

    @Override
    public boolean wantsTurn() {
        return inner.wantsTurn();
    }

    @Override
    public void turn() {
        inner.turn();
    }

    @Override
    public boolean wantsRead() {
        return inner.wantsRead();
    }

    @Override
    public boolean wantsClose() {
        return inner.wantsClose();
    }

    @Override
    public boolean owesReply(boolean ended) {
        return inner.owesReply(ended);
    }

    @Override
    public boolean outlivesPeer() {
        return inner.outlivesPeer();
    }

    @Override
    public long outputAddress() {
        return inner.outputAddress();
    }

    @Override
    public int outputLength() {
        return inner.outputLength();
    }

    @Override
    public boolean hasOutput() {
        return inner.hasOutput();
    }

    @Override
    public boolean addTrailer() {
        return inner.addTrailer();
    }

    @Override
    public void sent(int bytes) {
        inner.sent(bytes);
    }

    @Override
    public void flushed() {
        inner.flushed();
    }

    @Override
    public void closed() {
        inner.closed();
    }
}
