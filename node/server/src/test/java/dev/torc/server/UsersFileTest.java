package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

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
}
