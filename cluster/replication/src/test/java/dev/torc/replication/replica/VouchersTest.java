package dev.torc.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.links.Heartbeat;
import dev.torc.links.Heartbeat.Reads;
import dev.torc.links.Knowledge;
import dev.torc.replication.replica.Vouchers.Voucher;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VouchersTest {
    private static final long NOW_NS = 9_000;
    private static final long OWN_TOPOLOGY = 5;

    private final Vouchers vouchers = new Vouchers();

    private void hear(long position, @Nullable Reads reads) {
        vouchers.heartbeat(new Heartbeat(position, 0, 0, 0, reads), new Knowledge(OWN_TOPOLOGY, 3), NOW_NS);
    }

    @Test
    void aVoucherCountsWhenItsPositionIsReached() {
        hear(100, new Reads(1_000, 7, 3, false));
        hear(200, new Reads(2_000, 8, 3, false));

        vouchers.applied(99);
        assertThat(vouchers.newest()).isNull();
        vouchers.applied(199);
        assertThat(vouchers.newest()).isEqualTo(new Voucher(100, 1_000, 7));
        vouchers.applied(200);
        assertThat(vouchers.newest()).isEqualTo(new Voucher(200, 2_000, 8));
    }

    @Test
    void onlyATimeThatThisReplicaCanHaveToldCounts() {
        hear(100, new Reads(Reads.NO_TIME, 7, 3, false));
        hear(100, new Reads(NOW_NS + 1, 7, 3, false));
        vouchers.applied(100);

        assertThat(vouchers.newest()).isNull();
    }

    @Test
    void aReplicaWithOlderUsersTakesNoVoucher() {
        hear(100, new Reads(1_000, 7, 4, false));
        vouchers.applied(100);

        assertThat(vouchers.newest()).isNull();
    }

    @Test
    void aNewLinkForgetsTheVouchersThatWait() {
        hear(100, new Reads(1_000, 7, 3, false));
        vouchers.linkBegins();
        vouchers.applied(100);

        assertThat(vouchers.newest()).isNull();
    }

    @Test
    void anOlderPrimarysHeartbeatCountsFromItsArrival() {
        hear(100, null);
        vouchers.applied(100);

        assertThat(vouchers.newest()).isEqualTo(new Voucher(100, NOW_NS, OWN_TOPOLOGY));
    }
}
