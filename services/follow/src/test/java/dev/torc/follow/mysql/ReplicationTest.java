package dev.torc.follow.mysql;

import static dev.torc.follow.mysql.BinaryLogCases.KEYS;
import static dev.torc.follow.mysql.BinaryLogCases.RULES;
import static dev.torc.follow.mysql.BinaryLogCases.TABLES;
import static dev.torc.follow.mysql.BinaryLogCases.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import java.io.IOException;
import java.util.List;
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
