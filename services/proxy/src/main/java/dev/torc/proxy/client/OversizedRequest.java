package dev.torc.proxy.client;

/**
 * A request that does not fit in the proxy's memory. Libraries read only after they have written all of it, and an
 * earlier close would fail their write, so the error waits until the input has stopped.
 */
final class OversizedRequest {
    private static final long QUIET_NS = 50_000_000;
    private static final long PATIENCE_NS = 30_000_000_000L;

    private final Client client;
    private final long deadlineNs;

    /** The client's input count at the end of the current argument. Further arguments may follow. */
    private final long knownEnd;

    private long seenBytes = -1;

    OversizedRequest(Client client, long missingBytes) {
        this.client = client;
        this.deadlineNs = client.loop().nowNs() + PATIENCE_NS;
        this.knownEnd = client.activity().inputBytes + missingBytes;
    }

    /** Refuses the request once it has arrived and all earlier ones are answered. */
    void skip() {
        if (client.isEnding()) {
            return;
        }
        long bytes = client.activity().inputBytes;
        boolean isOver =
                bytes == seenBytes && bytes >= knownEnd || client.loop().nowNs() - deadlineNs >= 0;
        seenBytes = bytes;
        if (isOver && !client.moreToRun && !client.mustWaitForSession()) {
            refuse(client);
        } else {
            client.loop().later(QUIET_NS, this::skip);
        }
    }

    /** Also closes the connection, because later requests, such as an EXEC, may depend on this one. */
    static void refuse(Client client) {
        client.refuse("ERR not executed: the request does not fit in the proxy's buffers; split it, or raise --memory");
        client.closeAfterReplies("there is no memory for its request");
        client.wake();
    }
}
