package dev.torc.transport.tls;

import dev.torc.memory.Memory;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.peer.PeerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a link's {@link PeerTls.Request}, and hands the connection to TLS or to its plain handler after the reply. */
final class Negotiation implements ConnectionHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Negotiation.class);

    private final Connection raw;
    private final TlsConnection tls;
    private final Scratch scratch;
    private final boolean isRequired;
    private final Backlog unsent = new Backlog();

    /** The reply's first byte, or 0 before it has arrived. */
    private int replyType;

    Negotiation(Connection raw, TlsConnection tls, Scratch scratch, PeerTls.Request request) {
        this.raw = raw;
        this.tls = tls;
        this.scratch = scratch;
        this.isRequired = request.isRequired();
        unsent.add(request.encode(), PeerTls.REQUEST_BYTES);
    }

    @Override
    public long readAddress() {
        return scratch.records;
    }

    @Override
    public int readCapacity() {
        return TlsConnection.HELD_BYTES_MAX;
    }

    @Override
    public void received(int bytes) {
        if (replyType == 0) {
            replyType = Memory.getUnsignedByte(scratch.records);
        }
        if (Memory.getUnsignedByte(scratch.records + bytes - 1) != '\n') {
            return;
        }
        unsent.clear();
        if (replyType == '+') {
            tls.greet();
            raw.replaceHandler(tls);
        } else if (isRequired) {
            LOG.debug("No link to {}: {}", raw.remoteAddress(), PeerTls.REFUSED);
            raw.closeNow();
        } else {
            raw.replaceHandler(tls.bypass());
        }
    }

    @Override
    public boolean wantsTurn() {
        return false;
    }

    @Override
    public void turn() {
        // No request waits here.
    }

    @Override
    public boolean wantsRead() {
        return true;
    }

    @Override
    public boolean wantsClose() {
        return tls.wantsClose();
    }

    @Override
    public long outputAddress() {
        return unsent.address();
    }

    @Override
    public int outputLength() {
        return unsent.length();
    }

    @Override
    public void sent(int bytes) {
        unsent.remove(bytes);
    }

    @Override
    public void flushed() {
        tls.flushed();
    }

    @Override
    public void closed() {
        unsent.clear();
        tls.closed();
    }
}
