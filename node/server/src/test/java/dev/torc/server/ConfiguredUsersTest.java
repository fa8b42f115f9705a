package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A configuration that takes rights away never leaves the server open. */
@Timeout(60)
class ConfiguredUsersTest {
    @TempDir
    Path directory;

    private RunningServer start(String... lines) throws IOException {
        return new RunningServer(directory, TorcServer.Surroundings.none(), lines);
    }

    private static void onlyTheShopGetsIn(RunningServer server) throws IOException {
        try (TestClient client = server.connect()) {
            assertThat(client.ask("GET shop:1")).startsWith("-NOAUTH");
            assertThat(client.ask("AUTH default any")).startsWith("-WRONGPASS");
            assertThat(client.ask("AUTH shop secret")).isEqualTo("+OK");
            assertThat(client.ask("GET shop:1")).isEqualTo("$-1");
            assertThat(client.ask("GET other")).startsWith("-NOPERM");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"off", "off nopass ~* +@all", "on >own ~* +@all"})
    void linesOfUsersHold(String rulesOfDefault) throws IOException {
        try (RunningServer server = start("user default " + rulesOfDefault, "user shop on >secret ~shop:* +get")) {
            onlyTheShopGetsIn(server);
        }
    }

    @Test
    void aFileOfUsersHoldsAlsoAfterItWasSaved() throws IOException {
        Files.writeString(
                directory.resolve("users.acl"), "\uFEFFuser default off\r\nuser shop on >secret ~shop:* +@all\r\n");
        for (int start = 0; start < 2; start++) {
            try (RunningServer server = start("aclfile users.acl");
                    TestClient client = server.connect()) {
                onlyTheShopGetsIn(server);
                client.ask("AUTH shop secret");
                assertThat(client.ask("ACL SAVE")).isEqualTo("+OK");
            }
        }
        assertThat(directory.resolve("users.acl")).content().doesNotContain("secret");
    }

    @Test
    void aFileWithoutTheDefaultUserKeepsRequirepass() throws IOException {
        Files.writeString(directory.resolve("users.acl"), "user shop on >secret ~shop:* +get");
        try (RunningServer server = start("aclfile users.acl", "requirepass own")) {
            onlyTheShopGetsIn(server);
        }
    }

    @Test
    void usersThatCannotBeReadStopTheStart() throws IOException {
        assertThatThrownBy(() -> start("aclfile users.acl")).hasMessageContaining("users.acl");
        Files.writeString(directory.resolve("users.acl"), "\nuser default öff");
        assertThatThrownBy(() -> start("aclfile users.acl")).hasMessageContainingAll("users.acl:2: ", "öff");
        assertThatThrownBy(() -> start("user default of")).hasMessageContaining("'of'");
        assertThatThrownBy(() -> start("user default off", "aclfile users.acl")).hasMessageContaining("one of them");
    }
}
