package dev.torc.proxy.hotkeys;

import dev.torc.commands.call.spec.CommandSpec;

/**
 * What REGION FRESH and REGION WAIT mean for one client's later reads. Both go to the node of each shard that answers
 * reads. These nodes know nothing of the proxy's {@link HotKeys}, so older copies must not answer afterwards.
 */
public final class Freshness {
    private int unanswered;
    private boolean hasAsked;
    private long answeredNs;

    public static boolean isDemandedBy(CommandSpec spec) {
        return spec.fullName().equals("region|fresh") || spec.fullName().equals("region|wait");
    }

    /** Notes that a node gets one of the two commands. */
    public void asked() {
        unanswered++;
        hasAsked = true;
    }

    public void answered() {
        unanswered--;
        answeredNs = System.nanoTime();
    }

    /** Whether the client may get a value that was requested from a node at this time. */
    boolean allows(long readNs) {
        return !hasAsked || unanswered == 0 && readNs - answeredNs > 0;
    }
}
