package dev.torc.coordination;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Keeps separately founded ensembles from voting together. ZooKeeper compares only epochs and transaction numbers, so
 * it would let one history replace the other, or splice the two.
 *
 * <p>Each vote ends with its candidate's ensemble ID, in a trailer that ZooKeeper ignores. A server drops votes for
 * another ensemble, and answers them with a <em>refusal</em> while its own ensemble is serving. An empty server may
 * vote for anybody. Thread-safe.
 */
final class VoteFilter {
    /** The ensemble ID of a server without data. */
    static final long EMPTY = 0;

    /** The ensemble ID that an empty server passes on for a candidate whose own vote it has not seen. */
    private static final long UNKNOWN = -1;

    /** Ends the trailer, and includes its version. The configuration text that ends a plain vote has no zero byte. */
    private static final long MAGIC = 0x746f7263_00000001L;

    private static final int TRAILER_BYTES = 2 * Long.BYTES;
    private static final int VOTE_BYTES = 40;

    // A vote begins with its sender's state and its candidate. ZooKeeper skips states that it does not know.
    private static final int CANDIDATE_OFFSET = Integer.BYTES;
    private static final int LOOKING = 0;
    private static final int REFUSAL = -1;

    enum Verdict {
        DELIVER,
        DROP,
        /** The vote has no trailer, so its sender is older than 1.2.0. */
        TOO_OLD,
        /** The sender is looking for a leader of another ensemble. */
        REFUSE,
        /** A majority of the servers is serving one other ensemble. */
        OUTVOTED
    }

    private final int self;
    private final int servers;
    private final Map<Long, Long> ensembleByCandidate = new HashMap<>();
    private final Map<Long, Long> ensembleByRefuser = new HashMap<>();

    VoteFilter(int self, int servers) {
        this.self = self;
        this.servers = servers;
    }

    /** Returns an outgoing vote with its trailer. */
    synchronized ByteBuffer label(ByteBuffer vote, long own) {
        long candidate = vote.getLong(CANDIDATE_OFFSET);
        // An empty server passes its candidate's ID on, or it would be a bridge between two ensembles.
        return withTrailer(
                vote, own != EMPTY || candidate == self ? own : ensembleByCandidate.getOrDefault(candidate, UNKNOWN));
    }

    static ByteBuffer refusal(long own) {
        return withTrailer(ByteBuffer.allocate(VOTE_BYTES).putInt(REFUSAL), own);
    }

    private static ByteBuffer withTrailer(ByteBuffer vote, long ensemble) {
        return ByteBuffer.allocate(vote.capacity() + TRAILER_BYTES)
                .put(vote.duplicate().clear())
                .putLong(ensemble)
                .putLong(MAGIC);
    }

    synchronized Verdict judge(long sender, ByteBuffer vote, long own) {
        int length = vote.capacity();
        if (length < VOTE_BYTES || !isServer(sender)) {
            return Verdict.DROP;
        }
        if (vote.getLong(length - Long.BYTES) != MAGIC) {
            return Verdict.TOO_OLD;
        }
        long ensemble = vote.getLong(length - TRAILER_BYTES);
        int state = vote.getInt(0);
        if (state == REFUSAL) {
            ensembleByRefuser.put(sender, ensemble);
            boolean isMajority = Collections.frequency(ensembleByRefuser.values(), ensemble) > servers / 2;
            return isMajority && own != EMPTY && own != ensemble ? Verdict.OUTVOTED : Verdict.DROP;
        }
        ensembleByRefuser.remove(sender);
        long candidate = vote.getLong(CANDIDATE_OFFSET);
        if (isServer(candidate)) {
            ensembleByCandidate.put(candidate, ensemble);
        }
        if (own == EMPTY || ensemble == own || ensemble == UNKNOWN) {
            return Verdict.DELIVER;
        }
        if (state != LOOKING) {
            return Verdict.DROP; // also if the leader is empty, because it is about to found another ensemble
        }
        return ensemble == EMPTY ? Verdict.DELIVER : Verdict.REFUSE;
    }

    private boolean isServer(long id) {
        return id >= 1 && id <= servers;
    }
}
