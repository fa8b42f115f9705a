package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;

/**
 * Keeps one client's requests in order between primaries and replicas with {@code local-reads}. A read follows
 * unanswered writes to the primary. Any other change of node waits for the replies from the previous one.
 */
final class ReadOrder {
    /** How an unanswered request constrains later ones. */
    enum Place {
        ANYWHERE,
        /** A write, or a read that no replica can answer under a lease. */
        WRITE,
        READ_AT_REPLICA,
        READ_AT_PRIMARY
    }

    private int writes;
    private int readsAtReplicas;
    private int readsAtPrimaries;

    void move(ClientRequest request, Place to) {
        count(request.place, -1);
        request.place = to;
        count(to, 1);
    }

    private void count(Place place, int change) {
        writes += place == Place.WRITE ? change : 0;
        readsAtReplicas += place == Place.READ_AT_REPLICA ? change : 0;
        readsAtPrimaries += place == Place.READ_AT_PRIMARY ? change : 0;
    }

    boolean hasWrites() {
        return writes > 0;
    }

    /** Whether a new request could overtake an unanswered read at another node. */
    boolean couldOvertake(boolean isRead) {
        return isRead ? writes == 0 && readsAtPrimaries > 0 : readsAtReplicas > 0;
    }

    boolean couldOvertake(CommandSpec spec) {
        return readsAtReplicas + readsAtPrimaries > 0
                && (spec.concernsKeys() || spec.name().equals("exec"))
                && couldOvertake(LocalReads.supports(spec));
    }
}
