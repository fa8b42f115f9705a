package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminPasswordTest {
    @Test
    void onlyTheAdminPasswordAdministers(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("admin"), "\uFEFFold \r\nnew\r\n");
        try (RunningServer server = new RunningServer("requirepass shop", "admin-password-file " + file);
                RespConnection client = new RespConnection("127.0.0.1", server.port())) {
            for (String admin : List.of("old", "new")) {
                client.expect("AUTH", admin);
                client.expect("ACL", "SETUSER", "root", "on", ">root", "allkeys", "+@all");
                assertThat(client.expect("CONFIG", "GET", "requirepass").items())
                        .hasSize(2);

                client.expect("AUTH", "shop");
                client.expect("SET", "a", "1");
                assertThat(client.expect("CONFIG", "GET", "requirepass").items())
                        .isEmpty();
                for (String command :
                        List.of("ACL SETUSER x", "ACL LIST", "CONFIG SET port 1", "TORC AS root", "SHUTDOWN", "SYNC")) {
                    assertThat(client.call(command.split(" ")).text())
                            .as(command)
                            .startsWith("NOPERM");
                }
            }
            client.expect("AUTH", "root", "root");
            client.expect("ACL", "SETUSER", "default", "off");
            assertThat(client.call("AUTH", "new").text()).startsWith("WRONGPASS");
        }
    }

    @Test
    void anEmptyFileStopsTheStart(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("admin"), "\n");
        assertThatThrownBy(() -> new RunningServer("admin-password-file " + file).close())
                .hasMessageContaining("expected: a password");
    }
}
