package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.api.FuzzedDataProvider;
import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.torc.peers.Large;
import dev.torc.values.opaque.DamagedValueException;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Fuzz targets for the parser, and for documents that a client has damaged with a patch. */
class JsonFuzzTest {
    private static final String PAGED = "{\"a\":" + Samples.array(600, i -> i + ".25") + ",\"o\":"
            + Samples.object(200, i -> i % 50 == 0 ? Samples.product(i) : "1000") + ",\"s\":\"" + "é".repeat(1100)
            + "\"}";

    @FuzzTest(maxDuration = "2m")
    void whatParsesPrintsAndParsesAgain(byte[] text) {
        try (StoredDocument stored = new StoredDocument("0")) {
            try {
                stored.set(text);
            } catch (JsonException e) {
                assertThat(e).hasMessageContaining(" at line ");
                return;
            }
            assertSound(stored);
        }
    }

    @FuzzTest(maxDuration = "2m")
    void damageIsNoticedOrHarmless(FuzzedDataProvider input) {
        damage(bound -> input.consumeInt(0, bound - 1));
    }

    @Large
    @Test
    void randomDamageIsNoticedOrHarmless() {
        Random random = new Random(1);
        for (int round = 0; round < 1500; round++) {
            damage(random::nextInt);
            byte[] text = "{\"a\":[1.5e3,-20,\"\\ud83d\\ude00é\\n\",true],\"a\":{\"b\":null}}".getBytes(UTF_8);
            text[random.nextInt(text.length)] =
                    random.nextBoolean() ? (byte) random.nextInt() : text[round % text.length];
            whatParsesPrintsAndParsesAgain(text);
        }
    }

    @Test
    void pagesThatAreSharedAreNoticed() {
        try (StoredDocument stored = new StoredDocument("[" + PAGED + "," + PAGED + "]")) {
            // The second element gets the root's own tree, which leads back to it.
            int second = Format.payload(stored.place(1).node());
            stored.value.move(Format.ROOT, second - 1, 1 + Pages.ROOT_BYTES);
            assertThatThrownBy(stored::text).isInstanceOf(DamagedValueException.class);
            assertThatThrownBy(() -> stored.place(1)).isInstanceOf(DamagedValueException.class);
        }
    }

    private static void assertSound(StoredDocument stored) {
        stored.document.check();
        long digest = stored.document.digest();
        String printed = stored.text();
        assertThat(stored.set(printed).text()).isEqualTo(printed);
        assertThat(stored.document.digest()).isEqualTo(digest);
    }

    private static void damage(IntUnaryOperator choice) {
        try (StoredDocument stored = new StoredDocument(choice.applyAsInt(4) == 0 ? Samples.product(1) : PAGED)) {
            int length = stored.value.length();
            for (int i = choice.applyAsInt(2); i >= 0; i--) {
                // The root and its pages stand at the two ends.
                int distance = choice.applyAsInt(Math.min(length - 2, choice.applyAsInt(2) == 0 ? 150 : length));
                int at = choice.applyAsInt(3) == 0 ? 2 + distance : length - 1 - distance;
                int near = stored.value.getByte(at) + choice.applyAsInt(3) - 1;
                stored.value.putByte(at, choice.applyAsInt(2) == 0 ? near : choice.applyAsInt(256));
            }
            boolean isSound = survives(stored.document::check);
            boolean works = survives(stored::text)
                    & survives(stored.document::digest)
                    & survives(() -> stored.document.copy(stored.root(), stored.scratch.begin(0)))
                    & survives(() -> stored.edit(edits -> editAll(stored.document, stored.place(), edits, choice)));
            if (isSound) {
                assertThat(works).isTrue();
                assertSound(stored);
            }
        }
    }

    private static void editAll(Document document, Place place, Edits edits, IntUnaryOperator choice) {
        JsonKind kind = document.kind(place.node());
        byte[] name = "a name that is new".getBytes(UTF_8);
        switch (kind) {
            case STRING -> edits.append(place, name);
            case ARRAY, OBJECT -> {
                document.forEach(place.node(), 0, (index, child) -> {
                    if (place.parent() == null || choice.applyAsInt(100) == 1) {
                        editAll(document, place.child(index, child), edits, choice);
                    }
                    return true;
                });
                if (kind == JsonKind.ARRAY) {
                    edits.insert(place, choice.applyAsInt(document.size(place.node()) + 1), document, place.node());
                } else if (place.parent() != null && document.indexOf(place.node(), name) < 0) {
                    edits.add(place, name, document, place.node());
                }
            }
            default -> edits.remove(place);
        }
    }

    private static boolean survives(Runnable use) {
        try {
            use.run();
            return true;
        } catch (DamagedValueException e) {
            return false;
        }
    }
}
