package dev.torc.commands.feature.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.store.eviction.EvictionPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MultiFetchTest {
    private static final String ALONE = "$-1\r\n$-1\r\n";
    private static final String MISSING = "$-1\r\n:-2\r\n";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void close() {
        commands.close();
    }

    private String run(String words) {
        return commands.run(words.split(" "));
    }

    private static String value(String value, long leftMs) {
        return "$" + value.length() + "\r\n" + value + "\r\n:" + leftMs + "\r\n";
    }

    private static String array(String... pairs) {
        return "*" + 2 * pairs.length + "\r\n" + String.join("", pairs);
    }

    @Test
    void valuesComeWithTheirTimesInTheOrderOfTheKeys() {
        run("set a 1");
        run("set b two px 5000");
        commands.advance(1_000);

        assertThat(run("mfetch fresh b a b"))
                .isEqualTo(array(value("two", 4_000), value("1", -1), value("two", 4_000)));
    }

    @Test
    void freshLeavesEverythingThatNeedsALeaseToFetch() {
        run("set old v px 5000 fresh 100");
        run("set expired v px 50");
        run("set tagged v tags 1 t");
        run("invalidate tag t");
        commands.advance(100);
        assertThat(run("mfetch fresh old")).isEqualTo(array(value("v", 4_900)));
        commands.advance(1);

        assertThat(run("mfetch fresh old expired tagged missing")).isEqualTo(array(ALONE, ALONE, ALONE, ALONE));
        assertThat(Leases.of(commands.server()).count()).isZero();
        assertThat(run("mfetch any old expired tagged missing"))
                .isEqualTo(array(value("v", 4_899), MISSING, MISSING, MISSING));
    }

    @Test
    void anotherTypeSpoilsNoOtherKey() {
        run("rpush list x");
        run("set k v");

        assertThat(run("mfetch fresh list k")).isEqualTo(array(ALONE, value("v", -1)));
        assertThat(run("mfetch any list k")).isEqualTo(array(ALONE, value("v", -1)));
    }

    @Test
    void aReplyHasALimitedSize() {
        String half = "x".repeat(MultiFetch.VALUE_BYTES_MAX / 2);
        commands.run("set", "half", half);
        run("set small v");

        assertThat(run("mfetch any half small half small").replace(half, "…"))
                .isEqualTo(array(value(half, -1), value("v", -1), ALONE, value("v", -1))
                        .replace(half, "…"));
    }

    @Test
    void onlyKeysWithAnAnswerCountAsHitsAndMisses() {
        run("set k v");
        run("set old v fresh 1");
        commands.advance(2);

        run("mfetch fresh k old missing");
        assertThat(run("info stats")).contains("keyspace_hits:1\r\n", "keyspace_misses:0\r\n");
        run("mfetch any k old missing");
        assertThat(run("info stats")).contains("keyspace_hits:3\r\n", "keyspace_misses:1\r\n");
    }

    @Test
    void aValueThatIsReturnedCountsAsUsed() {
        commands.keyspace().memory().evictionPolicy(EvictionPolicy.ALLKEYS_LFU, 5, 10, 1, commands.nowMs());
        run("set k v");
        String before = run("object freq k");

        run("mfetch fresh k");

        assertThat(run("object freq k")).isGreaterThan(before);
    }

    @Test
    void keysAreTracked() {
        run("set k v");
        Client reader = commands.newClient();
        commands.run(reader, "hello", "3");
        commands.run(reader, "client", "tracking", "on");
        commands.run(reader, "mfetch", "fresh", "other", "k");

        run("set k w");

        assertThat(((FakeConnection) reader.connection()).pushed()).contains("invalidate", "$1\r\nk\r\n");
        commands.disconnect(reader);
    }

    @Test
    void runsInTransactionsAndReadOnlyScripts() {
        commands.server().process(new FakeProcess());
        run("set k v");
        run("multi");
        run("mfetch fresh k missing");

        assertThat(run("exec")).isEqualTo("*1\r\n" + array(value("v", -1), ALONE));
        assertThat(commands.run("eval_ro", "return redis.call('mfetch', 'any', KEYS[1], KEYS[2])", "2", "k", "missing"))
                .isEqualTo(array(value("v", -1), MISSING));
    }

    @Test
    void badArgumentsAreRefused() {
        assertThat(run("mfetch a b")).isEqualTo("-ERR syntax error\r\n");
        assertThat(run("mfetch fresh")).startsWith("-ERR wrong number of arguments");
    }
}
