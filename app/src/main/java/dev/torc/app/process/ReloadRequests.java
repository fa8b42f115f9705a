package dev.torc.app.process;

import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether one child process has loaded its current files, from the replies of its {@link Reloader}. At most one
 * request is outstanding. Thread-safe.
 */
public final class ReloadRequests {
    private final OutputStream childInput;
    private boolean isNeeded;
    private boolean isOutstanding;
    private @Nullable String rejection;

    public ReloadRequests(OutputStream childInput) {
        this.childInput = childInput;
    }

    /** Records a change, which the reply to an earlier request does not cover. */
    public synchronized void filesChanged() {
        isNeeded = true;
    }

    /** Requests a reload if the files have changed, or the child has rejected them. */
    public synchronized void sendIfNeeded() {
        if (isNeeded && !isOutstanding) {
            isNeeded = false;
            isOutstanding = true;
            try {
                childInput.write(Lifeline.RELOAD);
                childInput.flush();
            } catch (IOException _) {
                // The child has exited, and its successor reads the files at startup.
            }
        }
    }

    /** Takes a line of the child's output, and returns whether it was a reply. */
    public synchronized boolean consume(String line) {
        boolean isRejected = line.startsWith(Reloader.REJECTED);
        if (!isRejected && !line.equals(Reloader.ACCEPTED)) {
            return false;
        }
        rejection = isRejected ? line.substring(Reloader.REJECTED.length()) : null;
        isOutstanding = false;
        sendIfNeeded();
        isNeeded = isRejected && !isOutstanding;
        return true;
    }

    public synchronized boolean isConfirmed() {
        return !isNeeded && !isOutstanding;
    }

    /** Returns why the last reload failed, or null if it succeeded. */
    public synchronized @Nullable String rejection() {
        return rejection;
    }
}
