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
        return new Membership(peers, false, "me", "mark", () -> 0);
    }

    private static Answer answer(String host, PeerList peers, long wallMs) {
        return new Answer(peer(host), Greeting.decode(new Greeting(host, wallMs, "mark", peers).encode()), "", "");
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
        assertThat(own.hasMajority(withoutC)).isTrue();
        assertThat(own.hasMajority(answers)).isFalse();
        assertThat(own.objection(answers.get(1))).contains("60 minutes behind");
        assertThat(own.objection(answers.get(2))).contains("different peer list");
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
