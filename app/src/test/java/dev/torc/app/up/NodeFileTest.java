package dev.torc.app.up;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.execution.CommandGroups;
import dev.torc.server.TorcServer;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class NodeFileTest {
    @TempDir
    Path home;

    private String text(String... arguments) throws IOException {
        UpDirectory directory = new UpDirectory(home);
        Files.createDirectories(directory.nodeConfig().getParent());
        new NodeFile(CommandLine.populateCommand(new UpOptions(), arguments), directory).write("");
        return Files.readString(directory.nodeConfig());
    }

    @ParameterizedTest
    @CsvSource({"1gb, 400", "2gb, 1200"})
    void aSmallMachineHasRoomForDataAndLeavesTheLimitToItsShard(String memory, long dataMb) throws IOException {
        Settings settings = new Settings("/");
        settings.load(text("--memory", memory, "--node", "event-loops 4"), _ -> "", _ -> true);
        new MemoryNeed(settings, 4, 0).divide(64L << 30);

        assertThat(settings.memory.capacityBytes() >> 20).isBetween(dataMb, dataMb + 10);
        assertThat(settings.memory.maxMemory.longValue()).isEqualTo(settings.memory.capacityBytes());
    }

    @Test
    void aRewriteThatTheNextStartWouldUndoIsRefused() throws IOException {
        Settings settings = new Settings("/");
        settings.load(text("--memory", "1gb", "--node", "event-loops 1"), _ -> "", _ -> true);
        try (TorcServer server = new TorcServer(settings, CommandGroups.all(), new TorcServer.Surroundings() {
            @Override
            public String configFile() {
                return new UpDirectory(home).nodeConfig().toString();
            }
        })) {
            assertThat(server.state().process().rewriteConfig()).contains("the file is generated");
        }
    }

    @ParameterizedTest
    @CsvSource({"--local-reads, true", "--verbose, false"})
    void localReadsAreOnOnlyWithTheirFlag(String flag, boolean isOn) throws IOException {
        Settings settings = new Settings("/");
        settings.load(text("--memory", "1gb", flag), _ -> "", _ -> true);

        assertThat(settings.cluster.localReads.isOn()).isEqualTo(isOn);
    }
}
