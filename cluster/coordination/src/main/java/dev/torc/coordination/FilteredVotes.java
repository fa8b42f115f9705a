package dev.torc.coordination;

import dev.torc.protocol.client.FormatQuestion;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.apache.zookeeper.server.quorum.MultipleAddresses;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** ZooKeeper's election connections, with a {@link VoteFilter} in both directions. */
final class FilteredVotes extends QuorumCnxManager {
    private static final Logger LOG = LoggerFactory.getLogger(FilteredVotes.class);

    private final GuardedPeer peer;
    private final VoteFilter filter;
    private final LongSupplier ensembleId;
    private final Runnable onOutvoted;
    private final Set<Long> reported = ConcurrentHashMap.newKeySet();

    /** @param onOutvoted must not block, and may be called repeatedly */
    FilteredVotes(GuardedPeer peer, LongSupplier ensembleId, Runnable onOutvoted) {
        super(
                peer,
                peer.getMyId(),
                peer.getView(),
                peer.authServer(),
                peer.authLearner(),
                peer.getTickTime() * peer.getSyncLimit(),
                peer.getQuorumListenOnAllIPs(),
                (int) ZooKeeperFields.get(QuorumPeer.class, "quorumCnxnThreadsSize", peer),
                peer.isGuarded()); // then a slow handshake holds up no other caller
        this.peer = peer;
        this.ensembleId = ensembleId;
        this.onOutvoted = onOutvoted;
        filter = new VoteFilter((int) peer.getMyId(), peer.getView().size());
    }

    @Override
    public void initiateConnection(MultipleAddresses address, Long other) {
        peer.connectForVotes(other, () -> super.initiateConnection(address, other));
    }

    @Override
    public void toSend(Long receiver, ByteBuffer vote) {
        super.toSend(receiver, filter.label(vote, ensembleId.getAsLong()));
    }

    @Override
    public void addToRecvQueue(Message message) {
        long sender = (long) ZooKeeperFields.get(Message.class, "sid", message);
        long own = ensembleId.getAsLong();
        switch (filter.judge(sender, (ByteBuffer) ZooKeeperFields.get(Message.class, "buffer", message), own)) {
            case DELIVER -> {
                reported.remove(sender);
                super.addToRecvQueue(message);
            }
            case DROP -> {}
            case TOO_OLD -> {
                if (reported.add(sender)) {
                    LOG.warn("Manager {} {}", sender, FormatQuestion.TOO_OLD);
                }
            }
            case REFUSE -> refuse(sender, own);
            case OUTVOTED -> {
                if (!isServing()) {
                    onOutvoted.run();
                }
            }
        }
    }

    private void refuse(long sender, long own) {
        if (isServing()) {
            super.toSend(sender, VoteFilter.refusal(own));
        } else if (reported.add(sender)) {
            LOG.warn(
                    "Managers {} and {} belong to separately founded ensembles, and do not vote together."
                            + " Start the other managers, because the majority decides",
                    peer.getMyId(),
                    sender);
        }
    }

    private boolean isServing() {
        return peer.getZabState() == QuorumPeer.ZabState.BROADCAST;
    }
}
