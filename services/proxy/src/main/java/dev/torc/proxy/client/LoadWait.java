package dev.torc.proxy.client;

import dev.torc.commands.feature.shield.AskAgain;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.commands.feature.shield.WaitBan;
import dev.torc.memory.Memory;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a client wait for another client's load of a shielded key. A node has answered its read with {@link AskAgain}.
 * {@link ProxyReads} has the steps, which end with a value or with a miss that the node has counted.
 *
 * <p>Only a read that has come alone waits, and only until another request comes behind it. That one may be the SET for
 * which it waits. So a client has at most one waiting read, which costs a timer and no connection.
 */
final class LoadWait {
    private static final long MS = 1_000_000;
    private static final int SHORT_REPLY_MAX = 32;

    /** The misses of GET and MGET in RESP2 and RESP3, and those of memcached's get and mg. */
    private static final Set<String> MISSES =
            Set.of("$-1\r\n", "_\r\n", "*1\r\n$-1\r\n", "*1\r\n_\r\n", "$5\r\nEND\r\n\r\n", "$4\r\nEN\r\n\r\n");

    private final ClientLoop loop;
    private final Client client;

    /** The read that waits; null if there is none. */
    private @Nullable ClientRequest waiting;

    private long giveUpNs;

    /** A time that is too short for a load, and until when that lasts after the latest wait without a value. */
    private long tooSoonNs;

    private long tooSoonUntilNs;
    private final WaitBan ban = new WaitBan();

    /** Whether the waiting read is between two attempts. */
    private boolean isPausing;

    /** Whether a request has ended a wait. Several callers use the connection then, and none of them waits again. */
    private boolean isShared;

    LoadWait(ClientLoop loop, Client client) {
        this.loop = loop;
        this.client = client;
        this.tooSoonUntilNs = loop.nowNs();
    }

    boolean isOn() {
        return waiting != null;
    }

    /** Handles an error reply. Returns true if it was {@link AskAgain}, so that the request goes on. */
    boolean takes(ClientRequest request, long address, int length) {
        boolean mayGetIt = request.readOnly && request.reads != ProxyReads.LAST && request.reads != ProxyReads.MISSED;
        if (!mayGetIt || length > SHORT_REPLY_MAX || Memory.getByte(address + 1) != AskAgain.CODE.charAt(0)) {
            return false;
        }
        AskAgain advice = AskAgain.parse(Memory.toLatin1(address + 1, length - 3));
        if (advice == null) {
            return false;
        }
        boolean isAtReplica = request.replica != null;
        request.needsPrimary = true;
        if (isShared || ban.holds(loop.nowNs() / MS) || !client.queue().hasComeAlone(request)) {
            client.queue().askAgain(request, ProxyReads.MISSED);
        } else if (isAtReplica) {
            client.queue().askAgain(request, ProxyReads.FIRST);
        } else {
            pause(request, advice);
        }
        return true;
    }

    private void pause(ClientRequest request, AskAgain advice) {
        if (waiting == null) {
            waiting = request;
            giveUpNs = loop.nowNs() + advice.atMostMs() * MS;
            tooSoonNs = advice.atMostMs() * MS / 32; // as at a node: about an eighth of a usual load

            client.wake();
        }
        isPausing = true;
        loop.later(Math.clamp(giveUpNs - loop.nowNs(), 0, advice.afterMs() * MS), () -> {
            if (isPausing) {
                isPausing = false;
                client.queue().askAgain(request, loop.nowNs() - giveUpNs < 0 ? ProxyReads.AGAIN : ProxyReads.LAST);
            }
        });
    }

    /**
     * Ends the wait, because more has come from the client. That runs afterwards, so the read cannot see its writes.
     */
    void interrupt() {
        ClientRequest request = waiting;
        if (request == null) {
            return;
        }
        isShared = true;
        waiting = null;
        client.waitForAll();
        if (isPausing) {
            isPausing = false;
            client.queue().askAgain(request, ProxyReads.MISSED);
        }
    }

    /** Notes that several callers use the connection. */
    void neverWait() {
        isShared = true;
    }

    /** Notes that a request of the client has its reply. */
    void answered(ClientRequest request, long address, int length) {
        if (request == waiting) {
            waiting = null;
            if (length <= SHORT_REPLY_MAX && MISSES.contains(Memory.toLatin1(address, length))) {
                tooSoonUntilNs = loop.nowNs() + tooSoonNs;
            }
        }
    }

    /**
     * Notes a write. One that comes too soon after a wait in vain is not the reader's own: the loader stood in line for
     * a pool whose connections all waited. One connection that does not wait keeps such a pool going.
     */
    void writes() {
        if (loop.nowNs() - tooSoonUntilNs < 0) {
            tooSoonUntilNs = loop.nowNs();
            ban.impose(loop.nowNs() / MS);
        }
    }
}
