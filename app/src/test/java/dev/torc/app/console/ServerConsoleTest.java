package dev.torc.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.users.Trusted;
import dev.torc.settings.Settings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerConsoleTest {
    @ParameterizedTest
    @CsvSource({
        "protected-mode yes, THIS_MACHINE",
        "protected-mode no, NETWORK",
        "protected-mode no; bind 127.0.0.1 -::1, THIS_MACHINE",
        "protected-mode no; port 0; tls-port 6379, THIS_MACHINE",
    })
    void theAdminPortIsNoMoreOpenThanTheServersOwn(String lines, Trusted expected) throws Exception {
        Settings settings = new Settings("/");
        settings.load(lines.replace("; ", "\n"), pattern -> "", name -> true);
        assertThat(ServerConsole.trusted(settings)).isEqualTo(expected);
    }
}
