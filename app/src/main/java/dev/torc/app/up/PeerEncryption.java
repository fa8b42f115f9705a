package dev.torc.app.up;

import dev.torc.app.up.Callers.Caller;
import dev.torc.app.up.GreetingPort.Answer;
import dev.torc.text.TextFile;
import dev.torc.transport.peer.PeerTlsMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Decides when a machine's links must use the cluster's key. They may do without it only during a rolling upgrade from
 * 1.2.0, of which a machine learns from its own directory or from signed greetings, so nobody else can cause a
 * fallback.
 *
 * <pre>
 * stage      event                                               next stage
 * NEW        a peer runs 1.2.0, or is upgrading                  UPGRADING
 *            its processes start                                 REQUIRED
 * UPGRADING  a peer requires the key                             REQUIRED
 *            all machines have been upgraded for a while         REQUIRED
 * </pre>
 *
 * <p>The processes follow the stage through a file with their {@link PeerTlsMode}. Any thread may read the stage.
 */
final class PeerEncryption {
    enum Stage {
        /** Stands for a machine that runs 1.2.0, whose greeting has no stage. */
        OLDER,
        /** The machine has never run any processes. */
        NEW,
        UPGRADING,
        REQUIRED
    }

    private final Path file;
    private final LongSupplier nowNs;
    private final long startedNs;
    private volatile Stage stage;

    PeerEncryption(UpDirectory directory, LongSupplier nowNs) throws IOException {
        this.file = directory.peerTls();
        this.nowNs = nowNs;
        startedNs = nowNs.getAsLong();
        if (Files.exists(file)) {
            stage = TextFile.read(file).utf8().strip().equals("prefer") ? Stage.UPGRADING : Stage.REQUIRED;
        } else {
            stage = Files.exists(directory.peersFile()) ? Stage.UPGRADING : Stage.NEW;
        }
    }

    Stage stage() {
        return stage;
    }

    boolean isRequired() {
        return stage == Stage.REQUIRED;
    }

    /** Takes a roll call, and returns whether that has ended an upgrade. */
    boolean hear(RollCall roll) throws IOException {
        List<Stage> others = Stream.concat(
                        roll.answers().stream()
                                .filter(answer -> !roll.isOwn(answer))
                                .map(Answer::greeting),
                        roll.unlisted().stream().map(Caller::greeting))
                .filter(Objects::nonNull)
                .map(greeting -> greeting.holdings().encryption())
                .toList();
        boolean hasOlder = others.contains(Stage.OLDER);
        if (stage == Stage.NEW && (hasOlder || others.contains(Stage.UPGRADING))) {
            stage = Stage.UPGRADING;
        }
        // Unlisted machines are known only by their calls, which take a while after a start.
        boolean knowsAll = roll.isListed()
                && roll.answers().stream().allMatch(answer -> answer.greeting() != null)
                && nowNs.getAsLong() - startedNs > Callers.RETENTION_NS;
        if (stage != Stage.UPGRADING || hasOlder || !(knowsAll || others.contains(Stage.REQUIRED))) {
            return false;
        }
        store(Stage.REQUIRED);
        return true;
    }

    /** Must precede the start of any process, and the first storing of the peers. */
    void settle() throws IOException {
        store(stage == Stage.NEW ? Stage.REQUIRED : stage);
        PeerTlsMode.follow(file);
    }

    private void store(Stage next) throws IOException {
        UpDirectory.write(file, next == Stage.REQUIRED ? "require" : "prefer");
        stage = next;
    }
}
