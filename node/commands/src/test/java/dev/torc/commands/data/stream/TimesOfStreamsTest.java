package dev.torc.commands.data.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.client.Client;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What time alone does to streams: entries become claimable, consumers inactive, and idempotent ids expire. */
class TimesOfStreamsTest {
    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.server().clients().all().forEach(commands::disconnect);
        commands.close();
    }

    private String run(String line) {
        return commands.run(line.split(" ", -1)).replace("\r\n", " ").strip();
    }

    private Client waiting(String line) {
        Client client = commands.newClient();
        assertThat(commands.run(client, line.split(" ", -1))).isEmpty();
        return client;
    }

    private String heardAfter(long ms, Client client) {
        commands.advance(ms);
        commands.endWaits();
        return commands.heard(client).replace("\r\n", " ").strip();
    }

    private void deliverOne() {
        run("xadd s 1 f v");
        run("xgroup create s g 0");
        run("xreadgroup group g ann streams s >");
    }

    @Test
    void aWaitingClaimGetsAnEntryWhenItIsIdleAndTheNextOneWaitsOn() {
        deliverOne();
        Client first = waiting("xreadgroup group g bob claim 500 block 0 streams s >");
        Client second = waiting("xreadgroup group g cy claim 500 block 800 streams s >");
        assertThat(heardAfter(499, first)).isEmpty();
        assertThat(heardAfter(1, first)).endsWith("1-0 *2 $1 f $1 v :500 :1");
        assertThat(heardAfter(0, second)).isEmpty();
        assertThat(heardAfter(299, second)).isEmpty();
        assertThat(heardAfter(1, second)).isEqualTo("*-1");
    }

    @Test
    void aWaitingClaimLearnsOfLaterDeliveriesAndReleases() {
        run("xgroup create s g 0 mkstream");
        Client reader = waiting("xreadgroup group g ann block 0 streams s >");
        Client claimer = waiting("xreadgroup group g bob claim 500 block 0 streams s >");
        run("xadd s 1 f v");
        assertThat(heardAfter(0, reader)).contains("1-0");
        assertThat(heardAfter(500, claimer)).endsWith(":500 :1");
        Client next = waiting("xreadgroup group g cy claim 500 block 0 streams s >");
        run("xnack s g silent ids 1 1");
        assertThat(heardAfter(0, next)).endsWith(":" + commands.nowMs() + " :1");
    }

    @Test
    void noEntryIsClaimedWhileWritesArePaused() {
        deliverOne();
        Client claimer = waiting("xreadgroup group g bob claim 500 block 0 streams s >");
        run("client pause 10000 write");
        assertThat(heardAfter(600, claimer)).isEmpty();
        run("client unpause");
        assertThat(heardAfter(0, claimer)).endsWith(":600 :1");
    }

    @Test
    void aReaderHearsThatItsStreamHasExpired() {
        deliverOne();
        run("pexpire s 100");
        assertThat(heardAfter(2000, waiting("xreadgroup group g bob block 0 streams s >")))
                .startsWith("-NOGROUP No such key 's'");
    }

    @Test
    void askingInVainLeavesAConsumerInactiveInItsPayloadToo() {
        deliverOne();
        run("tag s news");
        commands.advance(70);
        run("xreadgroup group g ann streams s >");
        commands.advance(5);
        String dumped = commands.run("dump", "s");
        commands.run("restore", "t", "0", dumped.substring(dumped.indexOf('\n') + 1, dumped.length() - 2));
        assertThat(run("xinfo consumers t g")).endsWith("idle :5 $8 inactive :75");
        run("invalidate tag news");
        assertThat(run("exists t")).isEqualTo(":0");
    }

    @Test
    void anIdempotentIdExpires() {
        String first = run("xadd s idmp p m * f v");
        commands.advance(99_999);
        assertThat(run("xadd s idmp p m * f v")).isEqualTo(first);
        commands.advance(1);
        assertThat(run("xinfo stream s")).contains("pids-tracked :0 $12 iids-tracked :0");
        assertThat(run("xadd s idmp p m * f v")).isNotEqualTo(first);
        assertThat(run("xinfo stream s")).contains("pids-tracked :1 $12 iids-tracked :1");
    }

    @Test
    void producersCountAsTheKeysMemoryAndGoWhenTheyHaveExpired() {
        for (int i = 0; i < 500; i++) {
            run("xadd s maxlen 0 idmp producer" + i + " message * f v");
        }
        long full = bytes();
        assertThat(full).isGreaterThan(500 * 30);
        for (int i = 0; i < 3_000; i++) {
            commands.advance(10_000);
            run("xadd s maxlen 0 idmp later" + i + " message * f v");
        }
        assertThat(bytes()).isLessThan(full / 4);
    }

    private long bytes() {
        return Long.parseLong(run("memory usage s").substring(1));
    }
}
