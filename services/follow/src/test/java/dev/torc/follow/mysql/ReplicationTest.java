package dev.torc.follow.mysql;

import static dev.torc.follow.mysql.BinaryLogCases.KEYS;
import static dev.torc.follow.mysql.BinaryLogCases.RULES;
import static dev.torc.follow.mysql.BinaryLogCases.TABLES;
import static dev.torc.follow.mysql.BinaryLogCases.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A primary and its replica. MySQL leaves cascades to InnoDB here, as it does before 9.6. */
@Large
class ReplicationTest {
    private static MysqlServer start(Kind kind, boolean isReadOnly) {
        return MysqlServer.start(
                kind,
                "--read-only=" + (isReadOnly ? 1 : 0),
                "--loose-innodb-native-foreign-keys=ON",
                "--skip-slave-start");
    }

    private static void replicate(MysqlServer from, MysqlServer to) {
        to.sql(
                to.kind() == Kind.MARIADB
                        ? "CHANGE MASTER TO master_host = '127.0.0.1', master_user = 'root', master_use_gtid = slave_pos, master_port = "
                                + from.port()
                        : "CHANGE REPLICATION SOURCE TO source_host = '127.0.0.1', source_user = 'root', source_auto_position = 1, source_port = "
                                + from.port(),
                "START REPLICA");
    }

    @ParameterizedTest
    @EnumSource
    void namedReplicaHoldsTheWatermarkAndTakesOverWithoutAGap(Kind kind) throws IOException {
        try (MysqlServer primary = start(kind, false);
                MysqlServer replica = start(kind, true);
                Following shop = new Following(primary, RULES, TABLES)) {
            shop.database = MysqlDatabase.at(shop.url(replica, primary), "pass'wörd");
            shop.replicas.add(shop.database.replica(shop.url(replica)));
            replicate(primary, replica);
            shop.start();
            cascadeIsNotLogged(shop);
            laggingReplicaGetsASecondInvalidation(shop, replica);
            replicaThatIsDownStopsNoInvalidation(shop, replica);
            failoverGoesOn(shop, primary, replica);
            failoverThatLosesCommitsIsAGap(shop, replica, primary);
        }
    }

    @Test
    void writesThatAServerAppliesWithoutLoggingThemHoldTheWatermark() throws IOException {
        try (MysqlServer other = MysqlServer.start(Kind.MARIADB);
                MysqlServer followed = MysqlServer.start(Kind.MARIADB, "--log-slave-updates=0");
                Following shop = new Following(followed, RULES, TABLES).start()) {
            other.sql("SET sql_log_bin = 0", "CREATE DATABASE " + shop.name, "USE " + shop.name, TABLES[0], TABLES[2]);
            replicate(other, followed);
            shop.awaitProblem("log_slave_updates");
            long committedMs = System.currentTimeMillis();
            other.sql("USE " + shop.name, UPDATE);
            await().until(() -> shop.run("SELECT price FROM items WHERE id = 1").equals("1"));
            shop.cache.set("user:1");
            shop.run("DELETE FROM users");
            shop.awaitGone("user:1");

            assertThat(shop.heardMs()).isLessThan(committedMs);
            assertThat(shop.gone(KEYS, "STOP REPLICA")).contains("item:1");
        }
    }

    private static MysqlServer galeraNode(int port, String join) {
        String provider = "/usr/lib/galera/libgalera_smm.so";
        Programs.require(Files.exists(Path.of(provider)), "Galera is not installed (Debian's package galera-4)");
        MysqlServer node = MysqlServer.start(
                Kind.MARIADB,
                "--server-id=1",
                "--wsrep-on",
                "--wsrep-provider=" + provider,
                "--wsrep-cluster-address=gcomm://" + join,
                "--wsrep-node-address=127.0.0.1",
                "--wsrep-sst-method=mysqldump",
                "--wsrep-sst-auth=root:",
                "--wsrep-provider-options=gcache.size=8M;gmcast.listen_addr=tcp://127.0.0.1:" + port
                        + ";ist.recv_addr=127.0.0.1:" + FreePort.find());
        await().until(() -> node.sql("SHOW STATUS LIKE 'wsrep_ready'").endsWith("ON"));
        return node;
    }

    @Test
    void aGaleraNodeWithTheSameServerIdIsWaitedFor() throws IOException {
        int port = FreePort.find();
        try (MysqlServer first = galeraNode(port, "");
                MysqlServer second = galeraNode(FreePort.find(), "127.0.0.1:" + port);
                Following shop = new Following(first, RULES, TABLES)) {
            shop.replicas.add(shop.database.replica(shop.url(second)));
            assertThat(shop.start().gone(List.of("item:1", "item:2"), () -> second.sql("USE " + shop.name, UPDATE)))
                    .containsExactly("item:1");
            try (Session lock = MysqlDatabase.at("mariadb://root@127.0.0.1:" + second.port() + "/mysql", "")
                    .connect()) {
                lock.run("FLUSH TABLES WITH READ LOCK");
                shop.cache.set("item:1");
                shop.run(UPDATE);
                long committedMs = System.currentTimeMillis();
                shop.awaitGone("item:1");
                shop.awaitProblem("the replica");
                shop.cache.set("item:1");
                assertThat(shop.heardMs()).isLessThanOrEqualTo(committedMs);
            }
            shop.catchUp();
            assertThat(shop.cache.existing("item:1", "item:2")).containsExactly("item:2");
        }
    }

    private static void cascadeIsNotLogged(Following shop) {
        shop.gone(
                KEYS,
                "CREATE TABLE prices (price int PRIMARY KEY)",
                "INSERT INTO prices VALUES (0)",
                "ALTER TABLE items ADD CONSTRAINT priced FOREIGN KEY (price) REFERENCES prices (price) ON UPDATE CASCADE");
        assertThat(shop.gone(KEYS, "UPDATE prices SET price = 1")).containsExactly("item:1", "item:2", "item:3");
        shop.gone(KEYS, "ALTER TABLE items DROP FOREIGN KEY priced");
    }

    /** The follower is restarted meanwhile, so its memory does not help. */
    private static void laggingReplicaGetsASecondInvalidation(Following shop, MysqlServer replica) throws IOException {
        replica.sql("STOP REPLICA");
        shop.cache.set("item:1", "item:2");
        shop.run(UPDATE);
        long committedMs = System.currentTimeMillis();
        shop.awaitGone("item:1");
        shop.awaitProblem("has not replayed a commit yet");
        shop.stop();
        shop.cache.set("item:1");
        shop.begin();
        shop.awaitGone("item:1");
        shop.cache.set("item:1");
        assertThat(shop.heardMs()).isLessThanOrEqualTo(committedMs);
        replica.sql("START REPLICA");
        shop.catchUp();
        assertThat(shop.cache.existing("item:1", "item:2")).containsExactly("item:2");
    }

    private static void replicaThatIsDownStopsNoInvalidation(Following shop, MysqlServer replica) {
        replica.stop();
        shop.cache.set("item:1");
        shop.run(UPDATE);
        shop.awaitGone("item:1");
        shop.awaitProblem("does not answer");
        assertThat(shop.gone(List.of("item:1", "item:2"), () -> {
                    replica.startAgain();
                    replica.sql("START REPLICA");
                }))
                .containsExactly("item:1");
    }

    private static void failoverGoesOn(Following shop, MysqlServer from, MysqlServer to) throws IOException {
        from.stop();
        shop.server = to;
        assertThat(shop.gone(KEYS, "STOP REPLICA", "SET GLOBAL read_only = OFF", UPDATE))
                .containsExactly("item:1");
        shop.stop();
        shop.replicas.clear();
        assertThat(shop.start().gone(KEYS, "DELETE FROM users")).containsExactly("user:1");
        assertThat(shop.cache.existing("item:2")).isNotEmpty();
        assertThat(shop.status.gaps()).isZero();
    }

    private static void failoverThatLosesCommitsIsAGap(Following shop, MysqlServer from, MysqlServer to) {
        shop.cache.set(KEYS.split(" "));
        from.kill();
        to.startAgain();
        shop.catchUp();
        assertThat(shop.cache.existing(KEYS.split(" "))).isEmpty();
        assertThat(shop.status.gaps()).isOne();
        shop.server = to;
        assertThat(shop.gone(KEYS, UPDATE)).containsExactly("item:1");
    }
}
