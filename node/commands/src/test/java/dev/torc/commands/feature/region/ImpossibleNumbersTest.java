package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.Expiry;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Part;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Extension;
import dev.torc.store.Record;
import dev.torc.store.TagHistory;
import dev.torc.store.hashing.TagHash;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No number that another region cannot have given becomes this server's. */
class ImpossibleNumbersTest {
    private static final long HIGHEST_NUMBER = (1L << 60) - 1;
    private static final long STAMP = Stamp.of(1_000, 1);

    private final Region us = new Region("us", "region-replicate", "r:*");

    @AfterEach
    void close() {
        us.close();
    }

    private static KeyState string(String extension) {
        return KeyState.stored(STAMP, Record.STRING, "1", extension, Expiry.NEVER);
    }

    private static String tagged(long number) {
        Extension extension = new Extension().beginTags(number).addTag(7);
        return NativeText.latin1(extension.toArray());
    }

    private static KeyState counter(int region, long stamp) {
        Map<Integer, Part> parts = Map.of(region, new Part(stamp, BigDecimal.ONE));
        return new KeyState(STAMP, Record.STRING, "1", "", new Expiry(STAMP, Expiry.NEVER), parts, Map.of());
    }

    static List<KeyState> states() {
        KeyState none = KeyState.deleted(STAMP);
        return List.of(
                string(tagged(HIGHEST_NUMBER)),
                string(tagged(Long.MAX_VALUE)),
                string(tagged(-1)),
                string("no extension"),
                string("").withBase(-1),
                string("").withBase(Long.MAX_VALUE),
                string("").expiring(-1, Expiry.NEVER),
                string("").expiring(STAMP, -2),
                KeyState.stored(STAMP, Record.EXPIRING_HASH, null, "", Expiry.NEVER),
                counter(0, STAMP),
                counter(1, -1),
                none.changed(Record.SET, Map.of("m", new Element(-1, true, 0, ""))),
                none.changed(Record.SORTED_SET, Map.of("m", new Element(STAMP, true, Double.NaN, ""))));
    }

    private String merge(KeyState state) {
        return us.merge("r:k", NativeText.latin1(new StateEvent(state, false).toEvent()));
    }

    private void assertNumbersAreOfThePresent() {
        assertThat(TagHistory.timeMs(us.commands.keyspace().invalidations().last()))
                .isLessThanOrEqualTo(us.commands.nowMs());
    }

    @ParameterizedTest
    @MethodSource("states")
    void aStateIsRefusedAndItsKeyForgotten(KeyState state) {
        us.run("set r:k old");

        assertThat(merge(state)).contains("FORGOTTEN");

        assertThat(us.run("exists r:k")).isEqualTo(":0\r\n");
        assertNumbersAreOfThePresent();
    }

    @Test
    void aValueLeavesItsNumberForCasBehind() {
        merge(string(NativeText.latin1(new Extension().unique(Long.MAX_VALUE).toArray())));

        assertThat(us.commands.run("memcached", "r:k", "gets k"))
                .contains("VALUE")
                .doesNotContain(Long.toString(Long.MAX_VALUE));
    }

    @Test
    void theLatestExpiryTimeKeepsItsStamps() {
        merge(string("").withBase(STAMP + 1).expiring(STAMP + 1, Long.MAX_VALUE));

        assertThat(merge(string(""))).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"region invalidate eu", "region retold"})
    void anInvalidationFromTheFutureEndsThePresentValuesAndNoLaterOnes(String command) {
        us.run("set r:old v tags 1 t");
        try (NativeBuffer name = NativeBuffer.copyOf(new byte[] {'t'})) {
            assertThat(us.run(command + " " + TagHash.of(name.address(), 1) + " " + HIGHEST_NUMBER))
                    .isEqualTo("+OK\r\n");
        }
        us.run("set r:new v tags 1 t");

        assertThat(us.run("exists r:old") + us.run("exists r:new")).isEqualTo(":0\r\n:1\r\n");
        assertThat(LocalRegion.of(us.commands.server()).figures().refused.sum()).isEqualTo(1);
        assertNumbersAreOfThePresent();
    }

    @Test
    void aBackupsNoteFromTheFutureIsRefused() {
        assertThat(us.commands.run("region", "past", "past tags", Long.toString(HIGHEST_NUMBER)))
                .startsWith("-ERR note");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "history -1",
                "history 256",
                "retold 1 2 3",
                "retain -1 0 0 0123456701234567 eu",
                "retain 1 16384 0 0123456701234567 eu",
                "retain 1 0 -1 0123456701234567 eu",
                "retain 1 0 0 01234567 eu"
            })
    void wrongArgumentsAreRefused(String words) {
        assertThat(us.run("region " + words)).startsWith("-ERR");
    }
}
