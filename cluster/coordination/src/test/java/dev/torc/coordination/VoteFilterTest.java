package dev.torc.coordination;

import static dev.torc.coordination.VoteFilter.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.VoteFilter.Verdict;
import java.nio.ByteBuffer;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.junit.jupiter.api.Test;

class VoteFilterTest {
    private static final long OLD = 1_000;
    private static final long NEW = 2_000;

    private final VoteFilter first = new VoteFilter(1, 3);
    private final VoteFilter second = new VoteFilter(2, 3);
    private final VoteFilter third = new VoteFilter(3, 3);

    @Test
    void anEmptyServerIsNoBridgeBetweenEnsembles() {
        assertThat(second.judge(1, first.label(vote(ServerState.LOOKING, 1), OLD), EMPTY))
                .isEqualTo(Verdict.DELIVER);
        ByteBuffer relayed = second.label(vote(ServerState.LOOKING, 1), EMPTY);

        assertThat(first.judge(2, relayed, OLD)).isEqualTo(Verdict.DELIVER);
        assertThat(third.judge(2, relayed, NEW)).isEqualTo(Verdict.REFUSE);
    }

    @Test
    void anEmptyServerMayJoinButIsNotFollowed() {
        assertThat(first.judge(2, second.label(vote(ServerState.LOOKING, 2), EMPTY), OLD))
                .isEqualTo(Verdict.DELIVER);
        assertThat(first.judge(2, second.label(vote(ServerState.LEADING, 2), EMPTY), OLD))
                .isEqualTo(Verdict.DROP);
    }

    @Test
    void aVoteWithoutATrailerIsRefused() {
        assertThat(first.judge(3, vote(ServerState.LEADING, 3), OLD)).isEqualTo(Verdict.TOO_OLD);
    }

    @Test
    void anEmptyServerMayPassOnACandidateThatItHasNotHeard() {
        assertThat(first.judge(2, second.label(vote(ServerState.FOLLOWING, 3), EMPTY), OLD))
                .isEqualTo(Verdict.DELIVER);
    }

    @Test
    void onlyAMajorityOfOneOtherEnsembleOutvotes() {
        assertThat(first.judge(2, VoteFilter.refusal(NEW), OLD)).isEqualTo(Verdict.DROP);
        assertThat(first.judge(2, VoteFilter.refusal(NEW), OLD)).isEqualTo(Verdict.DROP);
        assertThat(first.judge(3, VoteFilter.refusal(NEW + 1), OLD)).isEqualTo(Verdict.DROP);
        assertThat(first.judge(3, VoteFilter.refusal(NEW), OLD)).isEqualTo(Verdict.OUTVOTED);
        // ZooKeeper repeats its last message on each new connection.
        assertThat(first.judge(3, VoteFilter.refusal(NEW), EMPTY)).isEqualTo(Verdict.DROP);
        assertThat(first.judge(3, VoteFilter.refusal(NEW), NEW)).isEqualTo(Verdict.DROP);
    }

    private static ByteBuffer vote(ServerState state, long candidate) {
        return ByteBuffer.allocate(44).putInt(state.ordinal()).putLong(candidate);
    }
}
