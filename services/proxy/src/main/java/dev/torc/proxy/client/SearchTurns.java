package dev.torc.proxy.client;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Limits the searches that one event loop has at the nodes. Each takes a connection of its own, so that no GET waits
 * behind it. Further searches wait here in their order, and then use the same connections again.
 */
final class SearchTurns {
    /** Most searches at a time. The table of links keeps more idle connections than this. */
    static final int RUNNING_MAX = 32;

    /** A client has one search at a time, so this is no longer than the list of clients. */
    private final Queue<ClientRequest> waiting = new ArrayDeque<>();

    private int running;

    boolean isFull() {
        return running == RUNNING_MAX;
    }

    /** Sends a request when its turn has come. It must have kept its bytes. */
    void await(ClientRequest request) {
        waiting.add(request);
    }

    void began() {
        running++;
    }

    /** Called when a search has its reply, or its connection is lost. */
    void ended() {
        running--;
        while (!isFull() && !waiting.isEmpty()) {
            waiting.remove().sendKept();
        }
    }
}
