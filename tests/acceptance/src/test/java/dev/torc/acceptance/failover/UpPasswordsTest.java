package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.UpProcess;
import dev.torc.app.cluster.MachineProblems;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Large
@Timeout(600)
class UpPasswordsTest {
    @TempDir
    private Path home;

    /** A named tenant requires the separate proxy. */
    static List<Boolean> sessions() {
        return Effort.of(List.of(true), List.of(true, false));
    }

    @ParameterizedTest
    @MethodSource("sessions")
    void passwordsRotateAndTheDefaultUserCanBeReplacedOrDisabled(boolean hasSessions) throws Exception {
        Path file = Files.writeString(home.resolve("for the proxy"), hasSessions ? "slow 200" : "for-the-tenant");
        try (UpProcess up = new UpProcess(
                        home,
                        "--proxy=sentinel-port 0",
                        "--proxy=" + (hasSessions ? "config " : "tenant batch,password-file=") + file);
                RespConnection admin = connect(up.port + 1)) {
            admin.expect("AUTH", adminPassword());
            admin.expect("ACL", "SETUSER", "default", "-flushall");
            rotate(up, file, hasSessions);

            admin.expect("ACL", "SETUSER", "default", "resetpass", ">chosen");
            assertThat(opens(up.port, "chosen")).isTrue();
            assertThat(opens(up.port + 1, "chosen"))
                    .as("it opens the node's port")
                    .isFalse();
            assertThat(opens(up.port + 1, adminPassword())).isTrue();
            assertThat(opens(up.port, "next")).isFalse();
            try (RespConnection client = connect(up.port)) {
                client.expect("HELLO", "3", "AUTH", "default", "chosen");
                client.expect("SET", "a", "1");
                assertThat(client.call("FLUSHALL").text()).contains("NOPERM");
                assertThat(client.call("ACL", "LIST").toString())
                        .contains(hasSessions ? "requires the admin password" : "not served by the proxy");
            }

            admin.expect("ACL", "SETUSER", "shop", "on", ">secret", "~*", "+@all");
            admin.expect("ACL", "SETUSER", "default", "off");
            TestCluster.await("the disabled password is refused").until(() -> !opens(up.port, "chosen"));
            assertThat(opens(up.port + 1, adminPassword())).isFalse();
            try (RespConnection client = connect(up.port)) {
                client.expect("AUTH", "shop", "secret");
                client.expect("SELECT", "1");
                client.expect("SET", "a", "2");
            }
        }
        assertOnlyTheOwnerMayRead(home.resolve("the data"));
    }

    private void rotate(UpProcess up, Path proxyFile, boolean hasSessions) throws IOException {
        String oldAdmin = adminPassword();
        Files.writeString(home.resolve("secret"), "the-next-secret-of-the-machines", StandardOpenOption.APPEND);
        Files.writeString(home.resolve("password"), "\nnext", StandardOpenOption.APPEND);
        TestCluster.await("the old lines may go").until(() -> {
            String log = Files.readString(home.resolve("up.log"));
            return log.contains("use the new secret") && log.contains("use the new application password");
        });
        assertThat(List.of(oldAdmin, adminPassword())).doesNotHaveDuplicates();
        assertThat(opens(up.port + 1, oldAdmin)).isTrue();
        for (String password : hasSessions ? List.of(oldAdmin, adminPassword()) : List.<String>of()) {
            try (RespConnection admin = connect(up.port)) {
                admin.expect("AUTH", password);
                admin.expect("ACL", "USERS");
            }
        }
        assertThat(opens(up.port, UpProcess.PASSWORD)).isTrue();

        Path hidden = Files.move(proxyFile, home.resolve("hidden"));
        Files.writeString(home.resolve("secret"), "the-next-secret-of-the-machines");
        Files.writeString(home.resolve("password"), "next");
        TestCluster.await("the proxy rejects the reload")
                .until(() -> problems().contains("The proxy keeps its previous"));
        assertThat(problems()).contains(proxyFile.toString(), "have yet to load");
        assertThat(opens(up.port, UpProcess.PASSWORD)).isTrue();

        Files.move(hidden, proxyFile);
        TestCluster.await("the rotation is reported as done")
                .until(() -> problems().isEmpty());
        assertThat(opens(up.port + 1, oldAdmin)).isFalse();
        TestCluster.await("the proxy refuses the old admin password").until(() -> !opens(up.port, oldAdmin));
        assertThat(opens(up.port, UpProcess.PASSWORD)).isFalse();
        assertThat(opens(up.port + 1, adminPassword())).isTrue();
        assertThat(opens(up.port, "next")).isTrue();
    }

    private static void assertOnlyTheOwnerMayRead(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.toList())
                    .anyMatch(file -> file.toString().contains("version-2/log."))
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as("%s", file)
                            .endsWith("------"));
        }
    }

    private String problems() throws IOException {
        return String.join("\n", MachineProblems.read(home.resolve("the data/run/problems")));
    }

    private String adminPassword() throws IOException {
        return Files.readString(home.resolve("the data/admin-password")).strip();
    }

    private static boolean opens(int port, String password) throws IOException {
        try (RespConnection client = connect(port)) {
            return !client.call("AUTH", password).isError();
        }
    }

    private static RespConnection connect(int port) throws IOException {
        return new RespConnection(TestCluster.HOST, port, 60_000);
    }
}
