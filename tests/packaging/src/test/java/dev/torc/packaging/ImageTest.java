package dev.torc.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The container image, which runs here with no file of this machine. */
@Large
class ImageTest {
    @TempDir
    static Path folder;

    private static Container container;

    @BeforeAll
    static void unpack() throws Exception {
        Container.require();
        container = new Container(Packages.image(), folder);
        container.showMemoryLimit(2L << 30);
    }

    @Test
    void theServerIsProcessOneAndSavesIntoTheVolumeAtSigterm() throws Exception {
        try (InstalledServer server = new InstalledServer(container.defaultCommand(), folder)) {
            assertThat(server.ask("SET", "a", "1")).isEqualTo("OK");
            assertThat(server.ask("INFO", "server")).contains("process_id:1\r\n");
            server.terminate();
        }
        assertThat(Files.getAttribute(container.root.resolve("var/lib/torc/dump.rdb"), "unix:uid"))
                .isEqualTo(10001);

        List<String> withNetty = container.command("torc", "server", "--transport", "netty");
        try (InstalledServer server = new InstalledServer(withNetty, folder)) {
            assertThat(server.ask("GET", "a")).isEqualTo("1");
        }
    }

    @Test
    void boringSslLoadsWithoutAFolderToUnpackItIn() throws Exception {
        Programs.require("openssl", "openssl");
        Path pem = container.root.resolve("etc/tls.pem");
        Commands.run(
                "sh",
                "-c",
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=image -keyout - >\"$0\"",
                pem.toString());
        Files.setPosixFilePermissions(pem, PosixFilePermissions.fromString("r--r--r--"));
        String line = "TORC_JAVA_OPTS=-Dio.netty.native.workdir=/proc exec torc server --tls-library boringssl"
                + " --tls-cert-file /etc/tls.pem --tls-key-file /etc/tls.pem --tls-auth-clients no \"$@\"";
        List<String> command =
                container.command("sh", "-c", line, "sh", "--tls-port", Integer.toString(FreePort.find()));
        try (InstalledServer server = new InstalledServer(command, folder)) {
            assertThat(server.ask("PING")).isEqualTo("PONG");
        }
    }

    @Test
    void theImageListsItsLibrariesLicences() {
        assertThat(container.root.resolve("opt/torc/THIRD-PARTY.md")).isNotEmptyFile();
    }

    @Test
    void maxmemoryFollowsTheContainersLimit() throws Exception {
        try (InstalledServer server = new InstalledServer(container.defaultCommand(), folder)) {
            String bytes = server.ask("INFO", "memory").replaceFirst("(?s).*\nmaxmemory:(\\d+).*", "$1");

            assertThat(Long.parseLong(bytes)).isBetween(512L << 20, 1536L << 20);
        }
    }

    @Test
    void theStartUpCacheFitsAndTheChartsHooksFindTheirPrograms() throws Exception {
        assertThat(container.shell("sleep 0 && TORC_JAVA_OPTS=-XX:AOTMode=on exec torc cluster hand-over --help"))
                .contains("--patience");
    }

    @Test
    void toolsResolveHostsAndKnowUtf8() throws Exception {
        Files.writeString(container.root.resolve("etc/hosts"), "127.0.0.1 localhost nodes\n");
        try (InstalledServer server = new InstalledServer(container.defaultCommand(), folder)) {
            server.ask("SET", "b", "2");

            String backup = "torc backup --server nodes:" + server.port + " --to /tmp/$(printf 'b\\303\\274cher')";
            assertThat(container.shell(backup + " >/dev/null && ls /tmp && ls -R /tmp/b*"))
                    .contains("bücher", ".entries");
        }
    }

    @Test
    void theImageHasTheNameThatTheChartAsksFor() throws Exception {
        String version = Files.readString(Commands.ROOT.resolve("charts/torc/Chart.yaml"))
                .replaceFirst("(?s).*appVersion: (\\S+).*", "$1");

        assertThat(Commands.run("tar", "-xOf", Packages.image().toString(), "manifest.json"))
                .contains("\"torc:" + version + "\"");
    }

    @Test
    void upRunsAndCompressesWithoutADirectoryToUnpackZstdIn() throws Exception {
        int port = FreePort.find(1, 2, 3, 4, 5);
        String line =
                "echo 0123456789abcdef >/tmp/secret && TORC_JAVA_OPTS='-DZstdTempFolder=/proc -XX:TieredStopAtLevel=1' exec torc up --secret-file /tmp/secret --node 'compression yes' --peers 127.0.0.1 --port "
                        + port;
        Path log = folder.resolve("up.log");
        Process up = new ProcessBuilder(container.command("sh", "-c", line))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(3))
                    .until(() -> !up.isAlive() || Files.readString(log).contains("Ready at"));
            assertThat(Files.readString(log)).contains("Ready at");
            assertThat(container.shell("torc cluster status")).contains("shard-1");
        } finally {
            up.descendants().forEach(ProcessHandle::destroyForcibly);
            up.waitFor();
        }
    }
}
