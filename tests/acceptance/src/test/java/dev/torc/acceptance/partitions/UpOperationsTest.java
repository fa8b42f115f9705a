package dev.torc.acceptance.partitions;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.Project;
import dev.torc.acceptance.partitions.UpOperationsRun.Action;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whenever the status of {@code torc up} is "ok", every machine serves the same data, and the printed advice always
 * leads back there. {@code -Dtorc.seed=N} draws another sequence, and {@code -Dtorc.actions=ADOPT,WIPE} names one.
 */
@Large
@Timeout(3600)
class UpOperationsTest {
    private static final long SEED = Long.getLong("torc.seed", 1);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    @Test
    void theAdviceLeadsBackFromEveryLoss() throws Exception {
        List<Action> actions = new ArrayList<>(Effort.of(
                List.of(Action.ISOLATE, Action.RESIZE, Action.WIPE_TWO),
                Stream.of(Action.values())
                        .filter(action -> !action.isFirst() && action != Action.WIPE_PEERS)
                        .toList()));
        Collections.shuffle(actions, new Random(SEED));
        actions.addFirst(SEED % 2 == 0 ? Action.ADOPT : Action.GROW);
        run(
                System.getProperty("torc.actions") instanceof String named
                        ? Stream.of(named.split(",")).map(Action::valueOf).toList()
                        : actions);
    }

    @Nightly
    @Test
    void aReleasedClusterIsUpgradedAndRecovered() throws Exception {
        Build.assumeHistory();
        link("release", Path.of(Build.SIXTH.command(List.of()).command().getFirst()));
        run(List.of(Action.UPGRADE, Action.RECONFIGURE, Action.REPLACE_TWO));
    }

    @Nightly
    @Test
    void aReleasedClusterWithTlsIsUpgradedAndGivesUpItsCa() throws Exception {
        Build.assumeHistory();
        link("release", Path.of(Build.SIXTH.command(List.of()).command().getFirst()));
        run(List.of(Action.UPGRADE_WITH_TLS));
    }

    @Nightly
    @Test
    void aClusterOlderThan120IsUpgradedByStoppingAllMachines() throws Exception {
        Build.assumeHistory();
        link("release", Path.of(Build.FIFTH.command(List.of()).command().getFirst()));
        run(List.of(Action.UPGRADE_STOPPED));
    }

    @Nightly
    @Test
    void anUnlistedMachineRestoresWipedPeers() throws Exception {
        run(List.of(Action.ADOPT, Action.WIPE, Action.WIPE_PEERS));
    }

    private void link(String directory, Path launcher) throws IOException {
        Files.createSymbolicLink(Files.createDirectory(home.resolve(directory)).resolve("torc"), launcher);
    }

    private void run(List<Action> actions) throws Exception {
        Sandbox.require();
        Programs.require("redis-server", "redis-server");
        Programs.require("tcpdump", "tcpdump");
        link("torc", Project.ROOT.resolve("torc"));
        Files.write(
                home.resolve(UpOperationsRun.SCRIPT),
                actions.stream().map(Action::name).toList());
        Sandbox.run(UpOperationsRun.class, home, SEED, 0);
    }
}
