package dev.torc.shop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.Nightly;
import dev.torc.peers.Programs;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@Nightly
class ShopTest {
    @BeforeAll
    static void needPostgres() {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
    }

    @Test
    void databaseIsAskedOnceForEachProductAndCustomersSeeNoError() throws Exception {
        List<Main.Result> results = Main.run(Duration.ofSeconds(8), 60);

        Main.Result plain = results.get(0);
        Main.Result shielded = results.get(1);
        Main.Result torc = results.get(2);
        assertThat(plain.customers().pages()).isPositive();
        assertThat(shielded.customers().pages()).isPositive();
        assertThat(shielded.customers().failures()).isZero();
        assertThat(torc.customers().pages()).isPositive();
        assertThat(torc.customers().failures()).isZero();
        assertThat(torc.database().queries()).isPositive();
        assertThat(torc.database().sameAtOnce()).isLessThan(plain.database().sameAtOnce());
    }

    @Test
    void oldPricesOutliveTheJobOnlyWithoutAFollower() throws Exception {
        List<OldPrices.Result> results = Main.changePrices(Duration.ofHours(1), Duration.ofSeconds(1), 20);

        OldPrices.Result ttl = results.get(0);
        OldPrices.Result follow = results.get(1);
        assertThat(ttl.old()).isPositive();
        assertThat(ttl.left()).isPositive();
        assertThat(follow.changes()).isPositive();
        assertThat(follow.pages()).isPositive();
        assertThat(follow.left()).isZero();
    }
}
