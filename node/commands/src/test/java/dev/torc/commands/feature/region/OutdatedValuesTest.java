package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.hashing.Slots;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new value that cannot be sent makes other regions forget their old one. */
class OutdatedValuesTest {
    private final Region eu = new Region("eu", "region-replicate", "r:*");
    private final Region us = new Region("us", "region-replicate", "r:*");

    @AfterEach
    void close() {
        eu.close();
        us.close();
    }

    private String shortEvent(String key) {
        String reply = eu.run("region outdated " + key);
        return reply.substring(reply.indexOf('\n', reply.indexOf('$')) + 1, reply.length() - 2);
    }

    @ParameterizedTest
    @CsvSource({"set k old, set k", "set r:k old, set r:k", "hset r:k f old, hset r:k f", "sadd r:k old, sadd r:k"})
    void theOldValueIsNeitherServedNorSpreadBack(String old, String write) {
        String key = old.split(" ", -1)[1];
        us.run(old);
        us.tell(eu, key);
        eu.run(write + " " + "x".repeat(10_000));
        String whole = eu.run("dump " + key);

        String event = shortEvent(key);
        us.merge(key, event);

        assertThat(event).hasSizeLessThan(100);
        assertThat(us.run("exists " + key)).isEqualTo(":0\r\n");
        if (key.startsWith("r:")) {
            us.tellSlot(eu, Slots.of(key.getBytes(StandardCharsets.US_ASCII)));
            assertThat(eu.run("dump " + key)).isEqualTo(whole);
        }
    }

    @Test
    void aLaterValueStays() {
        eu.run("hset r:k f large");
        us.commands.advance(1);
        us.run("set r:k later");

        assertThat(us.merge("r:k", shortEvent("r:k"))).isEqualTo("0");
        assertThat(us.run("get r:k")).contains("later");
    }

    @Test
    void aCollectionThatIsLostBeforeItsChangeIsToldIsForgotten() {
        us.run("hset r:k f old");
        us.tell(eu, "r:k");
        eu.run("hset r:k f new");
        eu.run("flushall");

        eu.tell(us, "r:k");

        assertThat(us.run("exists r:k")).isEqualTo(":0\r\n");
    }
}
