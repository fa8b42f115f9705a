package dev.torc.proxy.link;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.ReplyScanner;

/** Finds where replies of RESP end. */
public final class RespReplyEnd implements ReplyEnd {
    private final ReplyScanner scanner = new ReplyScanner();

    /** Number of bytes of the incomplete reply that are scanned; 0 between replies. */
    private int scanned;

    @Override
    public int scan(long address, int length) throws MalformedReplyException {
        scanned += scanner.scan(address + scanned, length - scanned);
        if (scanner.isComplete()) {
            int end = scanned;
            scanned = 0;
            return end;
        }
        if (needed() > REPLY_MAX) {
            throw new MalformedReplyException("a reply of more than " + REPLY_MAX + " bytes");
        }
        return 0;
    }

    @Override
    public long needed() {
        return scanned == 0 ? 0 : scanned + scanner.missing();
    }
}
