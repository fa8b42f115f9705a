package dev.torc.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code init}, the inspector and {@code drop} at MySQL and MariaDB. */
@Large
class MysqlCommandsTest {
    @ParameterizedTest
    @EnumSource
    void proposedRulesFindTheOldValue(Kind kind, @TempDir Path folder) throws IOException {
        try (MysqlServer server = MysqlServer.start(kind);
                TestCache cache = new TestCache()) {
            server.sql(
                    "CREATE DATABASE shop; USE shop",
                    "CREATE TABLE products (id bigint unsigned PRIMARY KEY, `order` varchar(9), price decimal(5,2),"
                            + " sold boolean, seen timestamp NULL, made datetime, size enum('S', 'L'), picture blob)",
                    "CREATE TABLE offers (shop varchar(9) CHARSET latin1, product_id bigint unsigned, more json,"
                            + " PRIMARY KEY (shop, product_id), FOREIGN KEY (product_id) REFERENCES products (id))",
                    "CREATE TABLE tokens (id binary(2) PRIMARY KEY, uses int); INSERT INTO tokens VALUES (x'ff00', 3)",
                    "CREATE TABLE logs (line text)",
                    "CREATE VIEW cheap AS SELECT id FROM products",
                    "SET time_zone = '+02:00'",
                    "INSERT INTO products SELECT id, 'tea', 2.50, true, '2026-01-01 12:00', '2026-01-01 12:00', 'L', ''"
                            + " FROM (SELECT 0 id UNION SELECT 1 UNION SELECT 18446744073709551615) ids",
                    "INSERT INTO offers VALUES ('é''\\\\', 1, '{\"a\": [1, 2]}')");
            String url = "mysql://root@127.0.0.1:" + server.port() + "/shop";
            Printed init = Printed.by("init", "--database", url);
            assertThat(init.out())
                    .contains("\"product:{id}\"", "\"offer:{shop}:{product_id}\"", "\"product:{product_id}\"")
                    .contains("logs is left out: it has no primary key")
                    .doesNotContain("cheap", "picture");
            assertThat(Printed.by("init", "--as", "spring", "--database", url, "offers")
                            .out())
                    .contains("offers(String shop, Long product_id)");

            String product = """
                    {"order": "tea", "price": 2.5, "sold": true, "seen": "2026-01-01T10:00:00Z",
                     "made": "2026-01-01T12:00", "size": "l"}""";
            cache.call("SET", "product:18446744073709551615", product);
            cache.call("SET", "product:1", product.replace("2.5", "2.4"));
            cache.call("SET", "product:list", product);
            cache.call("SET", "offer:é'\\:1", "{\"more\":{\"a\":[1,2]}}");
            cache.call("SET", "token:ff00", "3");
            Path rules = Files.writeString(folder.resolve("rules.yml"), init.out());
            String[] inspect = {"inspect", "--database", url, "--server", cache.address(), rules.toString()};
            assertThat(Printed.by(inspect).out())
                    .contains("offers: 1 sampled, 1 correct", "tokens: 1 sampled, 1 correct")
                    .contains("products: 3 sampled, 1 correct, 1 stale, 0 changed meanwhile, 1 not comparable")
                    .contains("stale: product:1: price differs");

            server.sql(
                    "DELIMITER //\nCREATE FUNCTION shop.wipe() RETURNS int DETERMINISTIC BEGIN DELETE FROM offers; RETURN 1; END//\nDELIMITER ;\nDO 0");
            for (String query : List.of("DELETE FROM offers", "SELECT 1; DELETE FROM offers", "SELECT wipe()")) {
                Files.writeString(rules, "products: {keys: 'product:{id}', query: '" + query + "'}");
                assertThat(Printed.by(inspect).err()).as(query).contains("the query of products");
            }
            assertThat(server.sql("SELECT COUNT(*) FROM shop.offers")).isEqualTo("1");

            assertThat(Printed.by("drop", "--database", url, "--server", cache.address())
                            .out())
                    .contains("no watermark for database:shop");
            assertThat(Printed.by("--database", url, "--publication", "p", rules.toString())
                            .err())
                    .contains("only with PostgreSQL");
        }
    }
}
