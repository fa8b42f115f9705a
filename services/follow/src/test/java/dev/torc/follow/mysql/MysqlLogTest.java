package dev.torc.follow.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

@Large
class MysqlLogTest extends BinaryLogCases {
    @Override
    MysqlServer startServer() {
        return MysqlServer.start(Kind.MYSQL, "--plugin-load-add=semisync_source.so", "--secure-file-priv=");
    }

    @Test
    void compressedTransactionsAreRead() throws IOException {
        try (Following shop = shop()) {
            String compress = "SET binlog_transaction_compression = ON";
            assertThat(shop.gone(
                            KEYS,
                            compress,
                            "BEGIN",
                            "UPDATE items SET note = REPEAT('x', 900000) WHERE id = 1",
                            "DELETE FROM users",
                            "COMMIT",
                            UPDATE))
                    .containsExactly("item:1", "user:1");
            assertThat(shop.gone(
                            KEYS, compress, "XA START 'z'", UPDATE, "XA END 'z'", "XA PREPARE 'z'", "XA COMMIT 'z'"))
                    .containsExactly("item:1");
        }
    }

    @Test
    void partialUpdatesOfJsonAreRead() throws IOException {
        try (Following shop = shop()) {
            shop.gone(
                    KEYS,
                    "ALTER TABLE items ADD j json FIRST",
                    "UPDATE items SET j = JSON_OBJECT('a', 1, 'b', REPEAT('x', 99))");
            assertThat(shop.gone(
                            KEYS,
                            "SET binlog_row_value_options = PARTIAL_JSON",
                            "UPDATE items SET j = JSON_SET(j, '$.a', 2) WHERE id < 3"))
                    .containsExactly("item:1", "item:2");
        }
    }

    @Test
    void gtidsWithTagsAndHolesSurviveARestart() throws IOException {
        try (Following shop = shop()) {
            String withHole = "SET gtid_next = '3e11fa47-71ca-11e1-9e33-c80aa9429562:5'";
            assertThat(shop.gone(KEYS, "SET gtid_next = 'AUTOMATIC:Batch'", UPDATE, withHole, UPDATE))
                    .containsExactly("item:1");
            shop.stop();
            shop.cache.set("item:1");
            shop.run("DELETE FROM users");
            assertThat(shop.start().cache.existing(KEYS.split(" "))).containsExactly("item:1", "item:2", "item:3");
        }
    }

    /** MySQL makes an authority and a certificate at its first start. The certificate names no host. */
    @Test
    void certificateIsCheckedAsTheModeSays() throws IOException {
        try (Following shop = new Following(server, RULES, TABLES)) {
            String authority = "&sslrootcert=" + server.sql("SELECT @@datadir") + "ca.pem";
            String url = shop.url(server).replace("@", ":pass'w%C3%B6rd@") + "?sslmode=";
            MysqlDatabase.at(url + "disable", null).connectToServer().close();
            shop.run("ALTER USER " + shop.name + "@'127.0.0.1' REQUIRE SSL");
            Map.of(
                            "disable",
                            "Access denied",
                            "verify-ca",
                            "certification path",
                            "verify-full" + authority,
                            "subject alternative names")
                    .forEach((mode, error) -> assertThatThrownBy(MysqlDatabase.at(url + mode, null)::connectToServer)
                            .hasMessageContaining(error));
            shop.database = MysqlDatabase.at(url + "verify-ca" + authority, null);
            assertThat(shop.start().gone(KEYS, UPDATE)).containsExactly("item:1");
        }
    }
}
