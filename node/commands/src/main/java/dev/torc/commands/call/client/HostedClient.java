package dev.torc.commands.call.client;

import java.util.function.LongSupplier;

/**
 * What a node knows about a proxy's client that has its own session there. Such a client sees a standalone server, so
 * its commands wait instead of getting a cluster's temporary errors. Belongs to the client's event loop.
 */
public final class HostedClient {
    private static final long RETRY_MS = 5;

    /** Errors with less time between them belong to one outage, so a pipeline does not wait once per command. */
    private static final long OUTAGE_GAP_NS = 1_000_000_000;

    private static final long PEER_WAIT_NS = 1_000_000_000;

    private final Client client;
    private final LongSupplier nanoTime;
    private final long patienceNs;
    private final Runnable report;

    private volatile boolean isRedirectTarget;
    private boolean isApplication;
    private boolean isStranded;
    private long outageStartNs;
    private long outageEndNs;

    /** The client's command count when it resumed here. */
    private long resumedAt;

    private boolean isReplaying;
    private long replayStartNs;
    private int doubtfulCommands;
    private boolean hasUncertainExec;
    private boolean isHungUp;
    private long waitedMs;

    private long epoch;
    private long lastWriteEpoch;
    private long lastWritePosition;

    /** @param report makes the session report its state to the proxy */
    public HostedClient(Client client, long patienceMs, LongSupplier nanoTime, Runnable report) {
        this.report = report;
        this.client = client;
        this.nanoTime = nanoTime;
        this.patienceNs = patienceMs * 1_000_000;
        this.outageEndNs = nanoTime.getAsLong() - OUTAGE_GAP_NS;
    }

    /** Whether it has the applications' password, which acts as the default user without administrative commands. */
    public boolean isApplication() {
        return isApplication;
    }

    public void isApplication(boolean to) {
        isApplication = to;
    }

    /** Whether CLIENT TRACKING has named it in REDIRECT, so that a client-side cache relies on its connection. */
    public boolean isRedirectTarget() {
        return isRedirectTarget;
    }

    /** Any thread may call it. */
    public void becomeRedirectTarget() {
        isRedirectTarget = true;
        client.connection().onLoop(report);
    }

    // ---- temporary errors

    /** Postpones the current command for another attempt. Returns false once the proxy's patience is used up. */
    public boolean retryLater() {
        long nowNs = nanoTime.getAsLong();
        if (nowNs - outageEndNs >= OUTAGE_GAP_NS) {
            outageStartNs = nowNs;
        }
        outageEndNs = nowNs;
        if (nowNs - outageStartNs >= patienceNs) {
            return false;
        }
        Wait.begin(client, HostedClient.class).postpone().timeout(RETRY_MS, nanoTime);
        return true;
    }

    /** Gives up a blocked command without a reply. Only the proxy still has it, so the session has to depart. */
    public void strand() {
        isStranded = true;
        Wait.begin(client, HostedClient.class).postpone();
    }

    public boolean isStranded() {
        return isStranded;
    }

    // ---- what an earlier session has left

    /** Says that the commands until {@link #resume} rebuild an earlier session. */
    public void beginReplay() {
        isReplaying = true;
        replayStartNs = nanoTime.getAsLong();
    }

    public boolean isReplaying() {
        return isReplaying;
    }

    /**
     * Postpones a replayed command that names a client which may still be moving. Returns false once that seems gone.
     */
    public boolean awaitPeer() {
        return nanoTime.getAsLong() - replayStartNs < PEER_WAIT_NS && retryLater();
    }

    /**
     * Describes the next commands, which an earlier session has not answered.
     *
     * @param doubtful how many of them that session may have run
     * @param firstWaitedMs how long the first has been blocked there
     */
    public void resume(int doubtful, long firstWaitedMs) {
        isReplaying = false;
        resumedAt = client.commands();
        doubtfulCommands = doubtful;
        waitedMs = firstWaitedMs;
    }

    /** Whether the current command may have run before. */
    public boolean isInDoubt() {
        return client.commands() - resumedAt < doubtfulCommands;
    }

    /** Disconnects the client instead of running its current command. */
    public void hangUp() {
        isHungUp = true;
        Wait.begin(client, HostedClient.class).postpone();
    }

    public void noteUncertainExec() {
        hasUncertainExec = true;
    }

    /**
     * Whether to disconnect the client, now that it knows all outcomes. After an error from EXEC, phpredis waits for
     * the transaction's replies until the connection closes, as it does when Redis dies.
     */
    public boolean mustDisconnect() {
        return isHungUp || hasUncertainExec && !isInDoubt();
    }

    /** Returns what is left of a blocking command's timeout, where 0 stands for none. */
    public long remainingMs(long timeoutMs) {
        return timeoutMs == 0 || client.commands() != resumedAt ? timeoutMs : Math.max(1, timeoutMs - waitedMs);
    }

    /** Returns the shard's epoch when the last command was admitted. */
    public long epoch() {
        return epoch;
    }

    public void epoch(long to) {
        epoch = to;
    }

    /** Sets the write by which WAIT tells whether a failover has lost any. Position 0 stands for none. */
    public void lastWrite(long inEpoch, long position) {
        lastWriteEpoch = inEpoch;
        lastWritePosition = position;
    }

    public long lastWriteEpoch() {
        return lastWriteEpoch;
    }

    public long lastWritePosition() {
        return lastWritePosition;
    }
}
