package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server knows how far other regions are, and some commands depend on it. */
@Timeout(60)
class RegionClocksTest {
    private static final long LATER_MS = 55_000;

    @TempDir
    Path directory;

    private Node node;

    @BeforeEach
    void start() throws IOException {
        node = new Node(directory, "node", "regions eu=1 us=2 ap=3", "region eu");
    }

    @AfterEach
    void stop() throws IOException {
        node.close();
    }

    private static long now() {
        return System.currentTimeMillis();
    }

    @Test
    void theSlowestPartitionCounts() throws IOException {
        long early = now() + LATER_MS;
        node.ask("region clock us 0 2 0 " + (early + 5) + " 1 " + early);

        assertThat(node.ask("region clock us 0 2 0 " + (early + 9))).isEqualTo(":" + early);
        assertThat(node.ask("region clock us 0 2 1 " + (early + 7))).isEqualTo(":" + (early + 7));
    }

    @Test
    void aReadCanDemandThatNothingOldIsMissing() throws IOException {
        assertThat(node.ask("region fresh 0")).startsWith("-STALE changes of region ");
        node.ask("region clock us 0 1 0 " + (now() + LATER_MS));

        assertThat(node.ask("region fresh 0 us")).isEqualTo("+OK");
        assertThat(node.ask("region fresh 0 ap")).startsWith("-STALE changes of region ap");
        assertThat(node.ask("region fresh 0 nowhere")).startsWith("-ERR regions 'nowhere'");
    }

    @Test
    void invalidateEndsWhenAllRegionsHaveConfirmed() throws IOException {
        node.ask("region clock ap " + (now() + LATER_MS) + " 1");
        try (TestClient waiting = node.connect()) {
            node.ask("set a 1 tags 1 t");
            waiting.send("invalidate tag t regions\r\n");
            FollowTest.awaitTrue(() -> node.ask("get a").equals("$-1"));
            node.ask("region clock us " + (now() + LATER_MS) + " 1");

            assertThat(waiting.reply()).isEqualTo("+OK");
        }
    }

    @Test
    void anInvalidationThatIsRefusedWhileItWaitsDoesNotSwallowTheNext() throws IOException {
        node.ask("acl setuser ann on nopass ~* +@all");
        try (TestClient waiting = node.connect()) {
            waiting.ask("auth ann any");
            node.ask("set a 1 tags 1 t");
            waiting.send("invalidate tag t regions\r\n");
            FollowTest.awaitTrue(() -> node.ask("get a").equals("$-1"));
            node.ask("acl setuser ann -invalidate");
            node.ask("region clock us " + (now() + LATER_MS) + " 1");
            node.ask("region clock ap " + (now() + LATER_MS) + " 1");
            assertThat(waiting.reply()).matches("-(NOPERM|PARTIAL) .*"); // a slow machine lets its time run out first

            node.ask("acl setuser ann +invalidate");
            node.ask("set a 2 tags 1 t");

            assertThat(waiting.ask("invalidate tag t")).isEqualTo("+OK");
            assertThat(node.ask("get a")).isEqualTo("$-1");
        }
    }

    @Large
    @Test
    void invalidateNamesTheRegionThatDoesNotConfirm() throws IOException {
        node.ask("region clock ap " + (now() + LATER_MS) + " 1");

        assertThat(node.ask("invalidate tag t regions")).startsWith("-PARTIAL region us did not confirm it in time");
        assertThat(node.ask("invalidate tag t")).isEqualTo("+OK");
    }

    @Test
    void aServerThatHasHeardNothingPromisesNothing() throws IOException {
        assertThat(node.ask("region clock us 0 2 0 " + (now() + LATER_MS))).isEqualTo(":0");
        assertThat(node.ask("region fresh " + Long.MAX_VALUE / 2 + " us")).isEqualTo("+OK");
        assertThat(node.ask("region fresh 3600000 us")).startsWith("-STALE");
    }

    @Test
    void infoShowsBothDirections() throws IOException {
        node.ask("region clock us " + (now() + LATER_MS) + " 1 0 " + (now() + LATER_MS));

        assertThat(node.info("region_us")).isEqualTo("behind_ms=0,unconfirmed_ms=0");
        assertThat(node.info("region_ap")).matches("behind_ms=\\d+,unconfirmed_ms=\\d+");
    }

    @Test
    void wrongClocksAreRefused() throws IOException {
        assertThat(node.ask("region clock eu 0 1")).startsWith("-ERR region 'eu' (expected: another one");
        assertThat(node.ask("region clock us x 1")).startsWith("-ERR clock");
        assertThat(node.ask("region clock us 0 1 1 5")).startsWith("-ERR clock");
        assertThat(node.ask("region clock us 0 1 0")).startsWith("-ERR clock");
        assertThat(node.ask("region clock us 0 99999999")).startsWith("-ERR clock");
    }
}
