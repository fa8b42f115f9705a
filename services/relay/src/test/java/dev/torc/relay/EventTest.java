package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.relay.Event.Forget.Reason;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EventTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    static List<Event> events() {
        return List.of(
                new Event.Tags(List.of(new Event.Tag(1, 0), new Event.Tag(-5, 1L << 59))),
                new Event.Forget(0, 16_383),
                new Event.Forget(1, 2, Reason.LOST_TAGS),
                new Event.Forget(1, 2, Reason.FAMILY),
                new Event.Forget(1, 2, Reason.RETOLD_TAGS),
                new Event.Retold(List.of(new Event.Tag(-5, 1L << 59))),
                Event.Retold.BEGINNING,
                new Event.Digests(2, 16_382, List.of("a1", "b2")),
                new Event.Digests(1, 0, List.of("a1"), Event.Digests.Scope.HISTORY),
                new Event.Clock(4, Map.of("shard-1", 17L), Map.of("us", 5L)));
    }

    /** Topics keep records for days, and regions are upgraded one after the other. */
    @ParameterizedTest
    @CsvSource({"LOST_TAGS, tags", "RETOLD_TAGS, retold", "FAMILY, family"})
    void theReasonToForgetKeepsItsRecordKey(Reason reason, String key) {
        assertThat(new Event.Forget(1, 2, reason).recordKey()).isEqualTo(key.getBytes(StandardCharsets.US_ASCII));
    }

    @ParameterizedTest
    @MethodSource("events")
    void aRecordHasTheWholeEvent(Event event) {
        assertThat(Event.read(event.recordKey(), event.recordValue())).isEqualTo(event);
    }

    @Test
    void aListAndARetoldPatternKeepAllTheirParts() {
        SlotSet slots = SlotSet.parse("1-5,9");
        for (Event event : List.of(
                new Event.Living(7, slots, new byte[24]),
                new Event.Match(bytes("p*"), 7, slots, true, KeyScope.parse("5-9", "0,7,pa")))) {
            assertThat(Event.read(event.recordKey(), event.recordValue()))
                    .usingRecursiveComparison()
                    .isEqualTo(event);
        }
    }

    /** The cluster would refuse their commands for ever, and all later events would wait. */
    @ParameterizedTest
    @CsvSource({
        "p*, M-1 0-5",
        "p*, M7",
        "'', T",
        "'', Cpartitions 10001",
        "'', Cpartitions -1",
        "'', Cheard us -1",
        "-1 0-5, L0123456701234567",
        "7 0-5, L01234567"
    })
    void aRecordWithImpossibleNumbersIsNoEvent(String key, String value) {
        assertThat(Event.read(bytes(key), bytes(value))).isNull();
    }

    @Test
    void anImpossibleNumberOfAnInvalidationCountsAsUnknown() {
        Event told = new Event.Tags(List.of(new Event.Tag(5, -1), new Event.Tag(6, Long.MAX_VALUE)));

        assertThat(Event.read(told.recordKey(), told.recordValue()))
                .isEqualTo(new Event.Tags(List.of(new Event.Tag(5, 0), new Event.Tag(6, 0))));
    }

    @Test
    void theValueOfTagsIsThatOfVersion1() {
        byte[] value = new Event.Tags(List.of(new Event.Tag(7L << 40 | 0xFFFFFFFEL, 9))).recordValue();

        assertThat(value).containsExactly('T', -1, -1, -1, -2);
        assertThat(Event.read(null, value)).isEqualTo(new Event.Tags(List.of(new Event.Tag(0xFFFFFFFEL, 0))));
    }

    @Test
    void aKeyIsTheRecordsKey() {
        Event.Key key = new Event.Key(bytes("k"), new byte[] {0, -1});

        assertThat(Event.read(key.recordKey(), key.recordValue())).isInstanceOfSatisfying(Event.Key.class, read -> {
            assertThat(read.key()).isEqualTo(bytes("k"));
            assertThat(read.state()).containsExactly(0, -1);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "?",
                "K",
                "F",
                "F-1 5",
                "F16384 16384",
                "F5 x",
                "D",
                "D2",
                "D2 16383 a b",
                "Dx 0 a",
                "Cpartitions x",
                "Cshard s x",
                "F99999999999999999999 1"
            })
    void whatIsNoEventIsPassedOver(String value) {
        assertThat(Event.read(null, bytes(value))).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7, 12, 1_000})
    void eachSlotHasOnePartition(int partitions) {
        int next = 0;
        for (int partition = 0; partition < partitions; partition++) {
            Event.Forget slots = Topics.slots(partition, partitions);
            assertThat(slots.firstSlot()).isEqualTo(next);
            for (int slot = slots.firstSlot(); slot <= slots.lastSlot(); slot++) {
                assertThat(Topics.partition(slot, partitions)).isEqualTo(partition);
            }
            next = slots.lastSlot() + 1;
        }
        assertThat(next).isEqualTo(Slots.COUNT);
    }

    @Test
    void aRegionReadsAllOthers() {
        Topics eu = new Topics("eu");

        assertThat("torc-region-us").matches(eu.ofOthers());
        assertThat("torc-region-eu-west").matches(eu.ofOthers());
        assertThat(eu.events()).doesNotMatch(eu.ofOthers());
        assertThat(eu.positions()).doesNotMatch(eu.ofOthers());
    }
}
