package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.up.Callers.Caller;
import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.app.up.PeerEncryption.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerEncryptionTest {
    private static final Peer HERE = new Peer("a", 6379);
    private static final Peer THERE = new Peer("b", 6379);

    private final AtomicLong nowNs = new AtomicLong();
    private final UpDirectory directory;

    PeerEncryptionTest(@TempDir Path root) {
        directory = new UpDirectory(root);
    }

    private static Greeting greeting(String process, Stage stage) {
        Greeting.Holdings holdings = new Greeting.Holdings(ClusterIdentity.NONE, "mark", "marks", "/d", 0, stage);
        return new Greeting(
                process,
                0,
                PeerList.of(List.of(HERE, THERE, new Peer("c", 6379))),
                Generation.FIRST,
                holdings,
                true,
                false);
    }

    private static RollCall roll(@Nullable Stage peer, Stage... unlisted) {
        Greeting own = greeting("own", Stage.UPGRADING);
        return new RollCall(
                own,
                List.of(
                        new Answer(HERE, own, "a", ""),
                        new Answer(THERE, peer == null ? null : greeting("peer", peer), "a", "")),
                Stream.of(unlisted)
                        .map(stage -> new Caller("d", greeting("unlisted", stage), 0))
                        .toList());
    }

    private PeerEncryption upgraded() throws IOException {
        Files.writeString(directory.peersFile(), "");
        return new PeerEncryption(directory, nowNs::get);
    }

    @Test
    void anUpgradeEndsOnlyWhenNoMachineCanBeOlder() throws IOException {
        PeerEncryption encryption = upgraded();
        assertThat(encryption.hear(roll(Stage.UPGRADING)))
                .as("before unlisted machines have called")
                .isFalse();
        nowNs.addAndGet(2 * Callers.RETENTION_NS);
        assertThat(encryption.hear(roll(null))).isFalse();
        assertThat(encryption.hear(roll(Stage.OLDER))).isFalse();
        assertThat(encryption.hear(roll(Stage.UPGRADING, Stage.OLDER))).isFalse();
        assertThat(encryption.hear(roll(Stage.UPGRADING))).isTrue();

        PeerEncryption restarted = new PeerEncryption(directory, nowNs::get);
        assertThat(restarted.hear(roll(Stage.OLDER))).isFalse();
        assertThat(restarted.isRequired()).isTrue();
    }

    @Test
    void aMachineThatWasDownLearnsTheEndFromAPeer() throws IOException {
        assertThat(upgraded().hear(roll(Stage.REQUIRED))).isTrue();
    }

    @Test
    void aNewMachineJoinsAnUpgrade() throws IOException {
        PeerEncryption encryption = new PeerEncryption(directory, nowNs::get);
        assertThat(encryption.hear(roll(Stage.NEW))).isFalse();
        assertThat(encryption.stage()).isEqualTo(Stage.NEW);
        assertThat(encryption.hear(roll(Stage.OLDER))).isFalse();
        assertThat(encryption.stage()).isEqualTo(Stage.UPGRADING);
    }
}
