package dev.torc.proxy.zone;

/**
 * Keeps one client's requests in order between primaries and replicas with {@code local-reads}. A read follows
 * unanswered writes to the primary. Any other change of node waits for the replies from the previous one.
 */
public final class ReadOrder {
    /** How an unanswered request constrains later ones. */
    public enum Place {
        ANYWHERE,
        /** A write, or a read that the replica cannot take. Later reads follow it. */
        NEEDS_PRIMARY,
        /** A read on a READONLY connection, which may also lead to a nearby primary. */
        READ_AT_REPLICA,
        /** A read that has followed another request. Later reads wait for it, so that they return to the replica. */
        READ_AT_PRIMARY
    }

    private int needPrimaries;
    private int readsAtReplicas;
    private int readsAtPrimaries;

    /** Moves one request. */
    public void move(Place from, Place to) {
        count(from, -1);
        count(to, 1);
    }

    private void count(Place place, int change) {
        needPrimaries += place == Place.NEEDS_PRIMARY ? change : 0;
        readsAtReplicas += place == Place.READ_AT_REPLICA ? change : 0;
        readsAtPrimaries += place == Place.READ_AT_PRIMARY ? change : 0;
    }

    /** Returns the place of a new read that a replica could answer, once it can overtake nothing. */
    public Place ofNextRead() {
        return needPrimaries > 0 && readsAtReplicas == 0 ? Place.READ_AT_PRIMARY : Place.READ_AT_REPLICA;
    }

    public boolean hasReads() {
        return readsAtReplicas + readsAtPrimaries > 0;
    }

    /** Whether a new request could overtake an unanswered read at another node. */
    public boolean couldOvertake(boolean suitsReplica) {
        return suitsReplica && needPrimaries == 0 ? readsAtPrimaries > 0 : readsAtReplicas > 0;
    }
}
