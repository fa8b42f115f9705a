package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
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
        Greeting.Holdings holdings = new Greeting.Holdings(
                ClusterIdentity.decode(nodes),
                "mark",
                "marks",
                UpDirectory.DEFAULT,
                wallMs,
                PeerEncryption.Stage.REQUIRED);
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
        List<Answer> answers = own.peers().current().stream()
                .map(peer -> Stream.concat(Stream.of(own), Stream.of(others))
                        .map(MembershipTest::answer)
                        .filter(answer -> answer.peer().equals(peer))
                        .findFirst()
                        .orElse(Answer.failed(peer, "down")))
                .toList();
        Callers callers = new Callers(() -> 0);
        if (own.peers().idOf(peer(own.greeting().process())) != 0) {
            Stream.of(others).map(Membership::greeting).forEach(other -> callers.hear(other.process(), other));
        }
        return own.hearAll(answers, callers.unlisted(own.greeting().process(), answers));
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
        assertThat(own.hearAll(withoutC, List.of()).mayStart()).isTrue();
        assertThat(own.hearAll(answers, List.of()).mayStart()).isFalse();
        assertThat(own.hearAll(answers, List.of()).objection(answers.get(1))).contains("60 minutes behind");
        assertThat(own.hearAll(answers, List.of()).objection(answers.get(2))).contains("different peer list");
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
        assertThat(roll(d, c).recovery())
                .isEqualTo(roll(c).recovery())
                .contains("repair the network if they are running")
                .endsWith("on c:6379: torc cluster recover");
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
    void aGreetingOfVersion11IsRefused() {
        assertThatThrownBy(() -> Greeting.decode("b 0 mark a:6379,b:6379,c:6379"))
                .isInstanceOf(Greeting.TooOldException.class);
    }

    @Test
    void peersWithAnotherSecretAreNotLost() {
        Membership a = machine("a", "old");
        RollCall roll = a.hearAll(
                List.of(answer(a), new Answer(peer("b"), null, "a", Answer.OTHER_SECRET), withoutC.getLast()),
                List.of());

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

    @Test
    void wipedPeersJoinTheClusterOfAnUnlistedMachine() {
        Membership a = machine("a", "");
        Membership b = machine("b", "");
        Membership d = machine("d", "old");
        d.advanceTo(new Generation(7, null));

        assertThat(roll(d).recovery())
                .contains("empty machines at those addresses")
                .doesNotContain("recover");
        assertThat(roll(a, d).mayStart()).isFalse();
        assertThat(roll(a, b, d).mayStart()).isTrue();
        assertThat(a.generation()).isEqualTo(d.generation());
        assertThat(a.reservation(roll(a, b))).startsWith("Waiting for d, which has data");
        assertThat(a.reservation(roll(a, b, machine("d", "")))).isNull();
    }

    @Test
    void unlistedMachinesAreRivalsWithoutAVote() {
        Membership a = machine("a", "new");
        Membership d = machine("d", "old");
        Membership e = machine("e", "old");

        RollCall roll = roll(a, machine("b", "new"), d, e);
        assertThat(roll.mayStart()).isTrue();
        assertThat(roll.mayRejoin()).isTrue();
        assertThat(roll.choice()).contains("To keep the data of d and e, run\n    on a:6379: torc cluster rejoin");
        assertThat(roll(machine("b", ""), a, d, e).mayStart()).isFalse();
    }

    @Test
    void unlistedRivalsLearnOfEachOtherFromThePeers() {
        Membership a = machine("a", "");
        Membership e = machine("e", "new");
        assertThat(roll(e, a).mayRejoin()).isFalse();

        assertThat(roll(a, machine("b", ""), machine("d", "old"), e).mayStart()).isFalse();
        assertThat(roll(e, a).mayRejoin()).isTrue();
        assertThat(roll(e, a).choice()).endsWith("status' on a:6379.");
    }

    @Test
    void neitherAStoppedPeerNorASilentCallerCountsAsUnlisted() {
        AtomicLong nowNs = new AtomicLong();
        Callers callers = new Callers(nowNs::get);
        Membership c = machine("c", "old");
        assertThat(callers.unlisted("a", List.of(answer(c)))).isEmpty();
        callers.hear("c", c.greeting());
        callers.hear("d", machine("d", "old").greeting());

        assertThat(callers.unlisted("a", withoutC)).map(Callers.Caller::name).containsExactly("d");
        nowNs.set(Callers.RETENTION_NS + 1);
        assertThat(callers.unlisted("a", withoutC)).isEmpty();
    }

    @Test
    void onlyTheQuorumPortMayRefuseConnections() throws IOException {
        Peer peer = new Peer("127.0.0.1", FreePort.find(1, 2, 3, 4, 5));
        try (ServerSocket _ = new ServerSocket(peer.greetingPort(), 1, InetAddress.getByName(peer.host()))) {
            assertThat(peer.blockedPorts()).containsExactly(peer.nodePort(), peer.managerPort(), peer.electionPort());
        }
    }

    @Test
    void theChoiceShowsWhichClusterIsOlder() {
        assertThat(roll(machine("a", abc, "new", 9_000), machine("c", abc, "old", 1_000))
                        .choice())
                .contains("a:6379, in use since 1970-01-01T00:00:09Z", "c:6379, in use since 1970-01-01T00:00:01Z");
    }

    @Test
    void aReplacedMachineThatReturnsIsToldOfTheRecovery(@TempDir Path root) throws IOException {
        UpOptions options = new UpOptions();
        options.secretFile = Files.writeString(root.resolve("secret"), "the secret of the machines");
        UpDirectory directory = new UpDirectory(root);
        Credentials credentials = new Credentials(options, directory);
        PeerEncryption encryption = new PeerEncryption(directory, System::nanoTime);
        Peer old = new Peer("127.0.0.1", FreePort.find(2));
        Peer next = new Peer("127.0.0.1", FreePort.find(2));
        Membership returned = machine("old", PeerList.of(List.of(old)), "shared", 0);
        Membership successor = machine("next", returned.peers().replace(old, next), "shared", 0);
        successor.refound(next);

        try (GreetingPort oldPort = new GreetingPort(
                        new InetSocketAddress(old.host(), old.greetingPort()), credentials, encryption, null);
                GreetingPort nextPort = new GreetingPort(
                        new InetSocketAddress(next.host(), next.greetingPort()), credentials, encryption, null)) {
            oldPort.serve(returned::hear);
            nextPort.serve(successor::hear);
            PeerWatch watch = new PeerWatch(nextPort, successor, new Notices(directory, _ -> {}), System::nanoTime);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> watch.greetAll().own().generation().equals(returned.generation()));
        }
        assertThat(returned.peers().current()).containsExactly(next);
    }
}
