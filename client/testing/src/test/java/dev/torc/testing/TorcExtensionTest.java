package dev.torc.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

@Large
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TorcExtensionTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension("--maxmemory-policy", "noeviction");

    @BeforeAll
    static void loadAScript() throws IOException {
        ask("SCRIPT LOAD \"return 1\"");
    }

    @Test
    @Order(1)
    void serverHasItsSettings() throws IOException {
        assertThat(ask("CONFIG GET maxmemory-policy")).contains("noeviction");
        assertThat(ask("SET left behind")).startsWith("+OK");
    }

    @Test
    @Order(2)
    void eachTestBeginsEmpty() throws IOException {
        assertThat(ask("DBSIZE")).startsWith(":0");
    }

    @Test
    @Order(2)
    void scriptsFromBeforeAllStay() throws IOException {
        assertThat(ask("EVALSHA e0e1f9fabfc9d4800c877a703b823ac0578ff8db 0")).startsWith(":1");
    }

    @Test
    @Order(3)
    void serverCanBeKilledAndStartedAgain() throws IOException {
        TORC.server().kill();
        assertThatThrownBy(() -> ask("PING")).isInstanceOf(IOException.class);

        TORC.server().restart();

        assertThat(ask("PING")).startsWith("+PONG");
    }

    @Test
    @Order(4)
    void wrongSettingsAreNamed() {
        assertThatThrownBy(() -> TestServer.start("--no-such-setting", "1"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("no-such-setting");
    }

    @Nested
    class WithinAnotherClass {
        @Test
        void serverIsTheSame() throws IOException {
            assertThat(ask("CONFIG GET maxmemory-policy")).contains("noeviction");
        }
    }

    @Nested
    class Later {
        @Test
        void serverIsStillThere() throws IOException {
            assertThat(ask("PING")).startsWith("+PONG");
        }
    }

    private static String ask(String command) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", TORC.server().port())) {
            socket.getOutputStream().write((command + "\r\nQUIT\r\n").getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }
}
