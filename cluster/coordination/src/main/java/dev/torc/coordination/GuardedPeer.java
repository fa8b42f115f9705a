package dev.torc.coordination;

import java.io.IOException;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.Follower;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthLearner;
import org.apache.zookeeper.server.quorum.auth.QuorumAuthServer;
import org.jspecify.annotations.Nullable;

/** A ZooKeeper server whose links to the others follow an {@link EnsembleGuard}, if it has one. */
abstract class GuardedPeer extends QuorumPeer {
    /** Bound while a link for votes is opened, because ZooKeeper asks {@link #isSslQuorum} without a destination. */
    private static final ScopedValue<Boolean> VOTES_USE_KEY = ScopedValue.newInstance();

    private final @Nullable EnsembleGuard guard;
    private volatile boolean leaderUsesKey;

    GuardedPeer(@Nullable EnsembleGuard guard) throws SaslException {
        this.guard = guard;
    }

    final boolean isGuarded() {
        return guard != null;
    }

    final QuorumAuthServer authServer() {
        return (QuorumAuthServer) ZooKeeperFields.get(QuorumPeer.class, "authServer", this);
    }

    final QuorumAuthLearner authLearner() {
        return (QuorumAuthLearner) ZooKeeperFields.get(QuorumPeer.class, "authLearner", this);
    }

    @Override
    public void initialize() throws SaslException {
        super.initialize();
        if (guard != null) {
            ZooKeeperFields.set(QuorumPeer.class, "authServer", this, guard.incoming(authServer()));
            ZooKeeperFields.set(QuorumPeer.class, "authLearner", this, guard.outgoing(authLearner()));
        }
    }

    final void connectForVotes(long other, Runnable connect) {
        ScopedValue.where(VOTES_USE_KEY, usesKey(other)).run(connect);
    }

    @Override
    protected Follower makeFollower(FileTxnSnapLog log) throws IOException {
        leaderUsesKey = usesKey(getCurrentVote().getId());
        return super.makeFollower(log);
    }

    private boolean usesKey(long other) {
        return guard != null && !guard.isOlder(other);
    }

    @Override
    public boolean isSslQuorum() {
        return super.isSslQuorum() || VOTES_USE_KEY.orElse(leaderUsesKey);
    }
}
