package dev.torc.topology;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import org.junit.jupiter.api.Test;

class PatchTest {
    private static final byte[] BEFORE =
            "torc-topology 2 42\nnode n1 1760000000000 10.0.0.1 6379 0 - -\nslots 16384*0\n".getBytes(US_ASCII);
    private static final byte[] AFTER =
            "torc-topology 2 43\nnode n1 1760000000000 10.0.0.1 6380 0 - -\nslots 16384*0\n".getBytes(US_ASCII);
    private static final byte[] STORED = "torc-patch 1 2263765830\n0 0 17\n1 18 34\n32 54 21\n80".getBytes(US_ASCII);

    @Test
    void aStoredPatchOfVersionOneApplies() {
        assertThat(Patch.apply(BEFORE, STORED)).isEqualTo(AFTER);
    }

    @Test
    void randomEditsArriveAndCostFewBytes() {
        Random random = new Random(1);
        for (int run = 0; run < 300; run++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(run % 3 == 0 ? 5 : 1_500))
                    .forEach(n -> text.append(n).append('\n'));
            byte[] before = Packed.pack(text.toString().getBytes(US_ASCII));
            int edits = random.nextInt(5);
            for (int edit = 0; edit < edits; edit++) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(50), "new\n".repeat(random.nextInt(3)));
            }
            byte[] after = text.toString().getBytes(US_ASCII);
            byte[] patch = Patch.between(before, Packed.pack(after));
            assertThat(Patch.apply(before, patch)).as("run %d", run).isEqualTo(after);
            assertThat(patch.length).as("run %d", run).isLessThan(60 * (1 + edits));
        }
    }

    @Test
    void everyFlippedBitIsNoticed() {
        for (int bit = 0; bit < 8 * STORED.length; bit++) {
            byte[] damaged = STORED.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertThatThrownBy(() -> Patch.apply(BEFORE, damaged)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aPatchCannotMakeMoreThanATopologyMayHave() {
        byte[] patch = ("torc-patch 1 0\n" + "0 0 600000\n".repeat(2)).getBytes(US_ASCII);
        assertThatThrownBy(() -> Patch.apply(new byte[600_000], patch)).hasMessageContaining("expected: 0 to 400000");
    }
}
