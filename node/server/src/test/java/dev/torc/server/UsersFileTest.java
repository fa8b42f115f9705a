package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of users that {@code aclfile} names. */
class UsersFileTest extends PersistenceFixture {
    @Test
    void aFileOfRedisLoadsFromTheDataFolder() throws IOException {
        Files.writeString(
                directory.resolve("users.acl"), "# the shop\nuser app on >secret ~app:* +@all -migrate -module\n");

        try (RunningServer server = start("aclfile users.acl");
                TestClient client = server.connect()) {
            assertThat(client.ask("auth app secret")).isEqualTo("+OK");
            assertThat(client.ask("get other")).startsWith("-NOPERM");
        }
    }

    @Test
    void aFileThatCannotBeReadOrWrittenGivesAnErrorAndKeepsTheUsers(@TempDir Path home) throws IOException {
        Path users =
                Files.writeString(Files.createDirectory(home.resolve("acl")).resolve("users"), "user ann on nopass\n");
        try (RunningServer running = new RunningServer("aclfile \"" + users + "\"")) {
            Directories.delete(home.resolve("acl"));

            assertThat(running.client().call("ACL", "LOAD").text()).startsWith("ERR Error loading ACLs");
            assertThat(running.client().call("ACL", "SAVE").text()).startsWith("ERR There was an error trying to save");
            assertThat(running.client().expect("ACL", "USERS").items()).hasSize(2);
        }
    }
}
