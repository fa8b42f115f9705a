package dev.torc.proxy.client;

import dev.torc.proxy.client.ClientRequest.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sends a client's requests again. A retry waits until the client has nothing else in flight, and new requests wait for
 * it, so two commands on one key are never reordered.
 */
final class Retries {
    private static final long MS = 1_000_000;

    /** Pause before the second attempt. Each further pause is this much longer. */
    private static final long PAUSE_NS = 10 * MS;

    static final long PAUSE_MAX_NS = 100 * MS;

    /** How often redirects are followed without a pause. */
    private static final int PROMPT_ATTEMPTS = 3;

    static final String STALE = "ERR not executed: the read has overtaken an earlier script's INVALIDATE";

    /** @param isOvertaken whether a later write to its group was executed already */
    private record Due(ClientRequest request, boolean isOvertaken) {}

    private final ClientLoop loop;
    private final Client client;
    private final RequestQueue queue;

    /** The groups of the separable writes that await a retry. */
    private Set<Integer> refusedGroups = Set.of();

    private boolean isPausing;

    Retries(ClientLoop loop, Client client, RequestQueue queue) {
        this.loop = loop;
        this.client = client;
        this.queue = queue;
    }

    /** Notes a request that awaits a retry. */
    void add(ClientRequest request) {
        if (request.isSeparable && !request.readOnly) {
            refusedGroups = refusedGroups.isEmpty() ? new HashSet<>() : refusedGroups;
            refusedGroups.add(request.group);
        }
    }

    /** A node may serve a read after refusing a write to its key, if a rule has moved another key of that write. */
    boolean hasOvertakenWrite(ClientRequest request) {
        return request.readOnly && refusedGroups.contains(request.group);
    }

    /** Sends the requests again, now or after a pause. None may be in flight. */
    void begin() {
        if (isPausing) {
            return;
        }
        int attempts = 0;
        boolean areRedirected = true;
        for (ClientRequest request : queue.those(each -> each.state == State.TO_REPEAT)) {
            attempts = Math.max(attempts, request.attempts);
            areRedirected &= request.redirect != null;
        }
        if (areRedirected && attempts < PROMPT_ATTEMPTS) {
            sendAll();
        }
        if (queue.isRetryDue()) {
            isPausing = true;
            loop.later(Math.min(PAUSE_MAX_NS, PAUSE_NS * (1 + attempts)), this::pauseIsOver);
        }
    }

    private void pauseIsOver() {
        isPausing = false;
        if (queue.isEmpty()) {
            return; // the client has gone
        }
        sendAll();
        if (queue.isRetryDue()) {
            begin();
        }
        client.wake();
    }

    private List<Due> due() {
        List<Due> due = new ArrayList<>();
        Set<Integer> writtenLater = new HashSet<>();
        for (ClientRequest request : queue.those(_ -> true).reversed()) {
            if (request.state == State.TO_REPEAT) {
                due.add(new Due(request, writtenLater.contains(request.group)));
            } else if (request.state == State.DONE && !request.readOnly) {
                writtenLater.add(request.group);
            }
        }
        return due.reversed();
    }

    private void sendAll() {
        List<Due> all = due();
        boolean groupsHold = queue.updatePlacement();
        refusedGroups = Set.of();
        for (Due due : all) {
            if (!endsInstead(due, groupsHold) && !send(due.request)) {
                all.stream()
                        .map(Due::request)
                        .filter(rest -> rest.state == State.TO_REPEAT)
                        .forEach(this::add);
                return;
            }
        }
    }

    /** Returns true after answering a request that must not be sent again. */
    private boolean endsInstead(Due due, boolean groupsHold) {
        ClientRequest request = due.request;
        boolean mayRepeat = queue.wantsRepeat(request);
        if (request.term != null) {
            // A part of WAIT follows its term instead of a group, and the other parts may finish first.
            if (mayRepeat && !request.term.latest().isLost()) {
                return false;
            }
            queue.endWait(request);
            return true;
        }
        // A late write would undo the later one, and a read that was answered once would now see it.
        boolean isTooLate = due.isOvertaken && (!request.readOnly || request.mayBeStale);
        if (groupsHold && mayRepeat && !isTooLate) {
            return false;
        }
        if (request.keepsOwn && !(groupsHold && mayRepeat)) {
            queue.missWatch(request);
        } else {
            loop.stats().notExecuted++;
            queue.finish(request, request.problem);
        }
        return true;
    }

    /** Returns whether the later requests may follow. */
    private boolean send(ClientRequest request) {
        boolean isSeparated = (request.isExec || request.keepsOwn || request.isSeparable)
                && loop.placement().isCluster()
                && !client.transaction().regroup(request);
        if (isSeparated && request.keepsOwn) {
            queue.missWatch(request);
            return true;
        }
        if (isSeparated && queue.hasRequestsInFlight()) {
            return false; // it runs on other connections, so it must wait for the earlier requests
        }
        request.attempts++;
        request.attemptNs = loop.nowNs();
        request.mayBeStale = false;
        loop.stats().repeated++;
        queue.retryBegins(request);
        if (isSeparated) {
            client.transaction().repeatAcrossShards(request);
            return false;
        }
        if (loop.dispatcher().sendAgain(client, request) instanceof String problem) {
            loop.suspectTopology();
            loop.replicaReads().failed(request, problem, loop.nowNs());
            request.redirect = null;
            request.own = request.keepsOwn ? null : request.own;
            queue.awaitRetry(request, problem);
        }
        return true;
    }
}
