package dev.torc.acceptance.partitions;

import dev.torc.acceptance.Project;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Nightly
class UpTest {
    @Test
    @Timeout(1800)
    void threeMachinesSurviveTheManualsWholeLifeCycle(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws Exception {
        Sandbox.require();
        Programs.require("redis-cli", "redis-tools");
        Programs.require("openssl", "openssl");
        Hosts.run(
                "",
                List.of(
                        "sh",
                        "-ec",
                        """
                cd "$0" && mkdir torc && TORC_NO_BUILD=1 "$1" package --to=.
                tar -xzf torc-*.tar.gz -C torc --strip-components=1
                """,
                        home.toString(),
                        Project.ROOT.resolve("torc").toString()));
        Sandbox.run(UpRun.class, home, 1, 0);
    }
}
