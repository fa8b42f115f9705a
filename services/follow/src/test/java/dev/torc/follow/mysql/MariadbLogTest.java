package dev.torc.follow.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@Large
class MariadbLogTest extends BinaryLogCases {
    @Override
    MysqlServer startServer() {
        return MysqlServer.start(Kind.MARIADB, "--max-allowed-packet=64M");
    }

    @Test
    void compressedEventsAndColumnsAreRead() throws IOException {
        try (Following shop = shop()) {
            server.sql("SET GLOBAL log_bin_compress = ON, GLOBAL log_bin_compress_min_len = 10");
            assertThat(
                            shop.gone(
                                    KEYS,
                                    "ALTER TABLE items ADD a varchar(255) CHARSET latin1 COMPRESSED FIRST, ADD b text COMPRESSED FIRST"))
                    .containsExactly("item:1", "item:2", "item:3");
            assertThat(shop.gone(KEYS, "UPDATE items SET a = REPEAT('a', 200), b = a WHERE id < 3"))
                    .containsExactly("item:1", "item:2");
        } finally {
            server.sql("SET GLOBAL log_bin_compress = OFF");
        }
    }

    @Test
    void eachDomainGoesOnAtItsOwnPlace() throws IOException {
        try (Following shop = shop()) {
            assertThat(shop.gone(KEYS, "SET gtid_domain_id = 4000000000", UPDATE))
                    .containsExactly("item:1");
            shop.stop();
            shop.cache.set("item:1");
            shop.run("DELETE FROM users", "SET gtid_domain_id = 5", "DELETE FROM items WHERE id = 2");
            assertThat(shop.start().cache.existing(KEYS.split(" "))).containsExactly("item:1", "item:3");
        }
    }

    @Test
    void deleteInAVersionedTableCascades() throws IOException {
        try (Following shop = new Following(
                        server,
                        "child: {keys: 'of:{parent}'}",
                        "CREATE TABLE parent (id int PRIMARY KEY) WITH SYSTEM VERSIONING",
                        "CREATE TABLE child (parent int, FOREIGN KEY (parent) REFERENCES parent (id) ON DELETE CASCADE)",
                        "INSERT INTO parent VALUES (1), (2)",
                        "INSERT INTO child VALUES (1), (2)")
                .start()) {
            assertThat(shop.gone("of:1 of:2", "DELETE FROM parent WHERE id = 1"))
                    .containsExactly("of:1");
        }
    }

    @Test
    void tlsIsDemandedIfTheAddressSaysSo() {
        MysqlDatabase database =
                MysqlDatabase.at("mariadb://root@127.0.0.1:" + server.port() + "/mysql?sslmode=require", "");
        assertThatThrownBy(database::connect).hasMessageContaining("offers no TLS");
    }
}
