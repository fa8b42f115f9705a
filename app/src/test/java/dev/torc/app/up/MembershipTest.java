package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.app.up.GreetingPort.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipTest {
    private static Peer peer(String host) {
        return Peer.parse(host, Peer.DEFAULT_PORT);
    }

    private static PeerList list(String... hosts) {
        return PeerList.of(Stream.of(hosts).map(MembershipTest::peer).toList());
    }

    private static Membership fresh(PeerList peers) {
        return machine("me", peers, "", 0);
    }

    /** @param nodes the IDs in its topology */
    private static Membership machine(String name, PeerList peers, String nodes, long wallMs) {
        Greeting.Holdings holdings =
                new Greeting.Holdings(ClusterIdentity.decode(nodes), "mark", "marks", UpDirectory.DEFAULT);
        return new Membership(peers, false, Generation.FIRST, name, () -> holdings, () -> wallMs);
    }

    private Membership machine(String name, String nodes) {
        return machine(name, abc, nodes, 0);
    }

    private static Answer answer(String host, PeerList peers, long wallMs) {
        return answer(machine(host, peers, "", wallMs));
    }

    private static Answer answer(Membership machine) {
        Greeting sent = machine.greeting();
        return new Answer(peer(sent.process()), Greeting.decode(sent.encode()), "", "");
    }

    /** Returns what a machine concludes if only it and some others are running. */
    private static RollCall roll(Membership own, Membership... others) {
        return own.hearAll(own.peers().current().stream()
                .map(peer -> Stream.concat(Stream.of(own), Stream.of(others))
                        .map(MembershipTest::answer)
                        .filter(answer -> answer.peer().equals(peer))
                        .findFirst()
                        .orElse(Answer.failed(peer, "down")))
                .toList());
    }

    private final PeerList abc = list("a", "b", "c");
    private final List<Answer> withoutC =
            List.of(answer("a", abc, 0), answer("b", abc, 0), Answer.failed(peer("c"), "down"));

    @Test
    void theOrderAndSpellingOfPeersDoNotMatter() {
        assertThat(list("C:6379", " a", "b")).isEqualTo(abc);
        assertThat(peer("[::1]:7000").manager()).isEqualTo("[::1]:7003:7004:7005");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a,b", "a,a,b", "a,,b", "a:0", "a:65531", "::1", "redis://a", "a\nport 1"})
    void invalidListsAreRefused(String text) {
        assertThatThrownBy(() -> list(text.split(",", -1))).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void aPeerWithAWrongClockOrListDoesNotCount() {
        Membership own = fresh(abc);
        List<Answer> answers =
                List.of(answer("a", abc, 0), answer("b", abc, -3_600_000), answer("c", list("a", "c", "d"), 0));
        assertThat(own.hearAll(withoutC).mayStart()).isTrue();
        assertThat(own.hearAll(answers).mayStart()).isFalse();
        assertThat(own.hearAll(answers).objection(answers.get(1))).contains("60 minutes behind");
        assertThat(own.hearAll(answers).objection(answers.get(2))).contains("different peer list");
    }

    @Test
    void onlyADeadPeerIsReplaced() {
        Membership own = fresh(abc);
        assertThatThrownBy(() -> own.join(peer("d"), peer("b"), withoutC)).hasMessageContaining("still running");
        assertThatThrownBy(() -> own.join(peer("d"), peer("x"), withoutC)).hasMessageContaining("expected: one of");
        own.join(peer("d"), peer("c"), withoutC);
        assertThat(own.peers().idOf(peer("d"))).isEqualTo(3);
    }

    @Test
    void onlyTheClusterWithAMajorityServesUntilAnOperatorChooses() {
        Membership a = machine("a", "new1,new2");
        Membership b = machine("b", "new2,new3");
        Membership c = machine("c", "old");

        assertThat(roll(a, b, c).mayStart()).isTrue();
        assertThat(roll(c, a, b).isOutvoted()).isTrue();
        assertThat(roll(c, a, b).mayStart()).isFalse();
        assertThat(roll(a, c).mayStart()).isFalse();
        assertThat(roll(c, a, b).choice()).isEqualTo(roll(a, b, c).choice()).isEqualTo("""
                The machines have the data of different clusters. Choose one.
                  To keep the data of a:6379 and b:6379, run
                    on c:6379: torc cluster rejoin
                  To keep the data of c:6379, run
                    on a:6379: torc cluster rejoin
                    on b:6379: torc cluster rejoin""");
    }

    @Test
    void aClusterThatWasFoundedWithTheCurrentPeersIsARival() {
        Membership d = machine("d", abc.replace(peer("c"), peer("d")), "old", 0);
        Membership a = machine("a", list("a", "b", "d"), "new", 0);

        assertThat(List.of(roll(a, d), roll(d, a))).allMatch(RollCall::isContested);
    }

    @Test
    void anEmptyMachineBreaksNoTie() {
        Membership a = machine("a", "");
        Membership b = machine("b", "new");
        Membership c = machine("c", "old");

        assertThat(List.of(roll(a, b, c), roll(b, a, c), roll(c, a, b))).noneMatch(RollCall::mayStart);
        assertThat(List.of(roll(a, c), roll(c, a))).allMatch(RollCall::mayStart);
    }

    @Test
    void successorsWaitUntilTheSurvivorIsRecovered() {
        Membership c = machine("c", "old");
        Membership d = machine("d", "");
        assertThat(roll(d, c).mayStart()).isFalse();
        assertThat(roll(d, c).recovery()).isEqualTo(roll(c).recovery()).endsWith("on c:6379: torc cluster recover");
        assertThat(roll(d).recovery()).isNull();

        c.refound(peer("c"));
        assertThat(List.of(roll(c), roll(d, c))).allMatch(RollCall::mayStart).noneMatch(RollCall::hasFollowers);

        d.join(peer("d"), peer("a"), roll(d, c).answers());
        c.hear(d.greeting());
        assertThat(roll(c, d).hasFollowers()).isTrue();
    }

    @Test
    void aRecoveryAppliesOnlyToItsOwnCluster() {
        Membership c = machine("c", "old");
        c.refound(peer("c"));

        assertThat(machine("a", "old").hear(c.greeting()).generation()).isEqualTo(c.generation());
        assertThat(machine("b", "new").hear(c.greeting()).generation()).isEqualTo(Generation.FIRST);
    }

    @Test
    void newMachinesWaitForASingleOneToGrow() {
        RollCall roll = roll(machine("b", ""), machine("c", ""), machine("a", list("a"), "old", 0));

        assertThat(roll.mayStart()).isFalse();
        assertThat(roll.objection(roll.answers().getFirst())).endsWith("restart it with --peers " + abc);
    }

    @Test
    void aGreetingOfVersion11Counts() {
        Answer old = new Answer(peer("b"), Greeting.decode("b 0 mark a:6379,b:6379,c:6379"), "", "");
        Membership a = machine("a", "old");

        assertThat(a.hearAll(List.of(answer(a), old, withoutC.getLast())).mayStart())
                .isTrue();
        assertThat(a.greeting().encode()).startsWith("a 0 mark a:6379,b:6379,c:6379 ");
    }

    @Test
    void peersWithAnotherSecretAreNotLost() {
        Membership a = machine("a", "old");
        RollCall roll = a.hearAll(
                List.of(answer(a), new Answer(peer("b"), null, "a", Answer.OTHER_SECRET), withoutC.getLast()));

        assertThat(roll.mayStart()).isFalse();
        assertThat(roll.hasLostQuorum()).isFalse();
        assertThat(roll.recovery()).isNull();
    }

    @Test
    void emptyMachinesFoundNothingWhileAPeerWithDataRestarts() {
        Membership b = machine("b", "");
        Membership c = machine("c", "");
        roll(b, c, machine("a", list("a"), "old", 0));

        assertThat(b.reservation(roll(b, c))).startsWith("Waiting for a:6379, which has data");
        assertThat(b.reservation(roll(b, c, machine("a", "old")))).isNull();
    }

    @Test
    void aMachineDoesNotReturnToTheClusterThatItHasLeft() {
        Membership a = machine("a", "");
        a.leave(ClusterIdentity.decode("new"));

        assertThat(a.reservation(roll(a, machine("b", "new")))).contains("b:6379 to rejoin too");
        assertThat(a.reservation(roll(a, machine("b", ""), machine("c", "old"))))
                .isNull();
    }

    @Test
    void aPeerWithoutAWorkingProxyIsReported() {
        Membership a = machine("a", "old");
        a.announceServing(true);

        assertThat(roll(a, machine("b", "old")).idlePeers()).containsExactly(peer("b"));
    }

    @Test
    void competingReplacementsConverge() {
        PeerList one = abc.replace(peer("c"), peer("d")).replace(peer("a"), peer("f"));
        PeerList other = abc.replace(peer("c"), peer("e"));
        assertThat(one.merge(other)).isEqualTo(other.merge(one)).hasToString("f:6379,b:6379,e:6379");
    }

    @Test
    void aNewMachineMayNameTheOriginalOrTheCurrentPeers() {
        Greeting replaced = fresh(abc.replace(peer("a"), peer("z"))).greeting();
        assertThat(fresh(abc).hear(replaced).peers()).isEqualTo(replaced.peers());
        assertThat(fresh(list("z", "b", "c")).hear(replaced).peers()).isEqualTo(replaced.peers());
        assertThat(fresh(list("y", "b", "c")).hear(replaced).peers()).isEqualTo(list("y", "b", "c"));
    }

    @Test
    void theStoredListOfVersion1IsRead(@TempDir Path root) throws IOException {
        UpDirectory directory = new UpDirectory(root);
        Files.writeString(directory.peersFile(), "torc-peers 1\na:6379,b:6379,c:6379>d:6379\n");
        assertThat(directory.peers()).contains(abc.replace(peer("c"), peer("d")));
        Files.writeString(directory.peersFile(), "torc-peers 1\na:6379,b");
        assertThatThrownBy(directory::peers).hasMessageContaining("damaged");
    }
}
