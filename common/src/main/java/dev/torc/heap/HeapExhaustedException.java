package dev.torc.heap;

/** A command needs more of the {@link SharedHeap} than is free. The message is the error reply. */
public final class HeapExhaustedException extends RuntimeException {
    public static final String REPLY =
            "OOM the server's Java heap has no room for this command. Try again, send less at once, or raise -Xmx"
                    + " (with torc up: --memory)";

    HeapExhaustedException() {
        super(REPLY, null, false, false);
    }
}
