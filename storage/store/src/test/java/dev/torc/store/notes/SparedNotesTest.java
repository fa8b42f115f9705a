package dev.torc.store.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.peers.Large;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SparedNotesTest {
    private static final String PATTERN = Notes.MATCH + "k*";

    private final Hasher hasher = new Hasher(7);
    private final SparedNotes origin = waiting();
    private final SparedNotes copy = waiting();

    private static SparedNotes waiting() {
        SparedNotes notes = new SparedNotes();
        notes.follow(0, PATTERN, 5);
        return notes;
    }

    private static SparedKeys of(SparedNotes notes) {
        return Objects.requireNonNull(notes.of(0, PATTERN));
    }

    private void spare(SparedNotes in, Hasher by, int from, int to) {
        for (int i = from; i < to; i++) {
            try (NativeBuffer name = NativeBuffer.copyOf("k" + i)) {
                Key spared = new Key().set(name.address(), ("k" + i).length(), by);
                of(in).add(spared, spared.slot(), by);
            }
        }
    }

    private static boolean has(SparedKeys spared, int number) {
        try (NativeBuffer name = NativeBuffer.copyOf("k" + number)) {
            int length = ("k" + number).length();
            return spared.has(name.address(), length, Slots.of(name.address(), length));
        }
    }

    private static List<Integer> spared(SparedKeys in) {
        return IntStream.range(0, 1_000).filter(i -> has(in, i)).boxed().toList();
    }

    private void carry() {
        origin.notes().forEach(note -> copy.follow(note.db(), note.text(), note.number()));
    }

    @Test
    void aCopySparesTheKeysOfAllProcessesAndTheSlots() {
        of(origin).textsOfSlots(SlotSet.NONE, SlotSet.range(2_000, 2_100)).forEach(text -> origin.follow(0, text, 0));
        List<Integer> ofSlots = spared(of(origin));
        spare(origin, hasher, 0, 200);
        spare(origin, new Hasher(8), 200, 300);

        carry();

        assertThat(ofSlots).isNotEmpty();
        assertThat(spared(of(copy)))
                .isEqualTo(IntStream.range(0, 1_000)
                        .filter(i -> i < 300 || ofSlots.contains(i))
                        .boxed()
                        .toList());
    }

    @Test
    void theFirstReleaseTakesEachNoteForTheRemovalOfAShortOne() {
        spare(origin, hasher, 0, 200);

        assertThat(origin.notes())
                .hasSize(4)
                .allMatch(note -> note.number() == 0 && note.text().length() <= 500);
    }

    @Test
    void otherPatternsAndDatabasesSpareNothing() {
        copy.follow(0, Notes.MATCH + "*", 5);
        copy.follow(1, PATTERN, 5);
        spare(origin, hasher, 0, 10);

        carry();

        assertThat(copy.byPattern().values()).map(each -> spared(each).size()).containsExactlyInAnyOrder(10, 0, 0);
    }

    @Test
    void aPatternThatComesAgainSparesNothing() {
        spare(origin, hasher, 0, 10);

        origin.follow(0, PATTERN, 5);
        assertThat(spared(of(origin))).hasSize(10);
        origin.follow(0, PATTERN, 6);
        assertThat(spared(of(origin))).isEmpty();
        origin.follow(0, PATTERN, 0);
        assertThat(origin.byPattern()).isEmpty();
    }

    @Test
    void aTextThatIsCutOffSparesNoOtherKey() {
        spare(origin, hasher, 0, 10);
        String slots = of(origin).textsOfSlots(SlotSet.NONE, SlotSet.ALL).getFirst();

        for (String text : List.of(origin.notes().getFirst().text(), slots)) {
            for (int length = 0; length < text.length(); length++) {
                copy.follow(0, text.substring(0, length), 0);
            }
        }

        assertThat(spared(of(copy))).hasSize(9).allMatch(number -> number < 10);
    }

    @Large
    @Test
    void aCopyKeepsNoMoreKeysThanTheLimit() {
        spare(origin, hasher, 0, SparedNotes.KEYS_MAX + 100);

        carry();

        assertThat(copy.room()).isZero();
    }
}
