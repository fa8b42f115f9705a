package dev.torc.acceptance.partitions;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.Project;
import dev.torc.peers.Large;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Large
@Timeout(900)
class ManagersPasswordTest {
    @Test
    void managersAreUpgradedOneByOneAndThenAdmitNobodyWithoutThePassword(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        Sandbox.require();
        Build.assumeHistory();
        Map<String, Path> launchers = Map.of(
                "torc", Project.ROOT.resolve("torc"),
                "release", Path.of(Build.SIXTH.command(List.of()).command().getFirst()));
        for (Map.Entry<String, Path> launcher : launchers.entrySet()) {
            Files.createSymbolicLink(
                    Files.createDirectory(home.resolve(launcher.getKey())).resolve("torc"), launcher.getValue());
        }
        Sandbox.run(ManagersPasswordRun.class, home, 0, 0);
    }
}
