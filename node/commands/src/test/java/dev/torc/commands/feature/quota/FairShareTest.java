package dev.torc.commands.feature.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.client.QuotaOwner;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairShareTest {
    private final List<Long> lost = new ArrayList<>();
    private final List<QuotaOwner> rejected = new ArrayList<>();
    private final FairShare share = new FairShare(100, _ -> {}, rejected::add);
    private long ids;

    private FairShare.Claim claim(String user, String host, long bytes) {
        long id = ++ids;
        FairShare.Claim claim = share.claim(new QuotaOwner(user, host, id), () -> lost.add(id));
        assertThat(claim.take(bytes)).isTrue();
        return claim;
    }

    @Test
    void theUserWithTheMostGivesWayBeforeALargerConnectionOfAnother() {
        claim("shop", "a", 40);
        claim("batch", "a", 15);
        claim("batch", "b", 25);
        claim("batch", "c", 20);

        claim("shop", "a", 5);

        assertThat(lost).containsExactly(3L);
        assertThat(share.used()).isEqualTo(80);
    }

    @Test
    void nobodyGivesWayForARequestThatIsRefusedInTheEnd() {
        claim("batch", "a", 30);
        claim("batch", "a", 30);
        claim("batch", "a", 30);
        FairShare.Claim asking = claim("shop", "a", 10);

        assertThat(asking.take(70)).isFalse();

        assertThat(lost).isEmpty();
        assertThat(rejected).containsExactly(asking.holder());
        assertThat(share.used()).isEqualTo(100);
    }

    @Test
    void amongEqualsTheOneWhoAsksIsRefused() {
        claim("shop", "a", 40);
        claim("shop", "a", 40);

        assertThat(claim("shop", "a", 0).take(40)).isFalse();
        assertThat(lost).isEmpty();
    }

    @Test
    void aLostClaimTakesAndGivesNothing() {
        FairShare.Claim large = claim("shop", "a", 90);
        claim("shop", "a", 20);

        assertThat(large.take(1)).isFalse();
        large.keep(0);

        assertThat(lost).containsExactly(1L);
        assertThat(share.used()).isEqualTo(20);
    }
}
