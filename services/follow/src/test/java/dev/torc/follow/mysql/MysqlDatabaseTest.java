package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MysqlDatabaseTest {
    @Test
    void textHasNoLoginAndNoParameters() {
        MysqlDatabase database =
                MysqlDatabase.at("mariadb://cache:se@cret@db1,[::1]:3307/my%20shop?sslmode=require", null);
        assertThat(database).hasToString("mariadb://db1,[::1]:3307/my%20shop");
        assertThat(database.name()).isEqualTo("my shop");
    }

    @Test
    void passwordIsNotSentInClearTextWithoutTls() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<String> heard =
                    CompletableFuture.supplyAsync(() -> askForClearText(listener), Thread::startVirtualThread);
            MysqlDatabase database =
                    MysqlDatabase.at("mysql://cache@127.0.0.1:" + listener.getLocalPort() + "/shop", "secret");
            assertThatThrownBy(database::connect).hasMessageContaining("password in clear text");
            assertThat(heard.join()).contains("cache").doesNotContain("secret");
        }
    }

    /** Plays a server without TLS, and returns all that the client has sent. */
    private static String askForClearText(ServerSocket listener) {
        String greeting = "\n8.4.0\0" + "\1\0\0\0" + "12345678\0" + "\0\2" + "\55\2\0" + "\0".repeat(13)
                + "123456789012\0" + "mysql_native_password\0";
        try (Socket client = listener.accept()) {
            client.getOutputStream()
                    .write((packet(0, greeting) + packet(2, "\376mysql_clear_password\0")).getBytes(ISO_8859_1));
            return new String(client.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String packet(int number, String body) {
        return (char) body.length() + "\0\0" + (char) number + body;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db",
                "db:0/shop",
                "db:65536/shop",
                "db,/shop",
                "db/sh%op",
                "db/shop?useSSL=true",
                "db/shop?sslmode=yes",
                "db/shop?sslmode=require&sslrootcert=ca.pem"
            })
    void wrongAddressIsRefusedWithoutItsPassword(String rest) {
        assertThatThrownBy(() -> MysqlDatabase.at("mysql://cache:secret@" + rest, null))
                .isInstanceOf(UsageException.class)
                .hasMessageContaining("expected")
                .hasMessageNotContaining("secret");
    }
}
