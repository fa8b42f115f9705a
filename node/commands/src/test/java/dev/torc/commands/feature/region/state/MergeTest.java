package dev.torc.commands.feature.region.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.math.BigDecimal;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class MergeTest {
    private static final int STRING = 1;
    private static final int SET = 3;

    /** More of them: {@code -Dtorc.seeds=100000}. A failure names its seed and prints its story. */
    @Large
    @Test
    void regionsAgreeWhateverHappensToTheirEvents() {
        int seeds = Integer.getInteger("torc.seeds", 5_000);
        long first = Long.getLong("torc.seed", 0);
        for (long seed = first; seed < first + seeds; seed++) {
            World world = new World(seed);
            world.play(20 + (int) (seed % 100));
            world.calmDown();
            String fault = world.fault();
            assertThat(fault)
                    .as("seed %d (-Dtorc.seed=%d -Dtorc.seeds=1)%n%s", seed, seed, fault.isEmpty() ? "" : world.story())
                    .isEmpty();
        }
    }

    @Test
    void theOrderAndNumberOfMergesDoNotMatter() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            KeyState a = any(random);
            KeyState b = any(random);
            KeyState c = any(random);
            KeyState all = Merge.of(Merge.of(a, b), c);
            assertThat(Merge.of(a, Merge.of(b, c))).isEqualTo(all);
            assertThat(Merge.of(Merge.of(c, b), a)).isEqualTo(all);
            assertThat(Merge.of(all, b)).isEqualTo(all);
        }
    }

    private static KeyState any(SplittableRandom random) {
        long base = random.nextInt(3);
        Expiry expiry = new Expiry(random.nextInt(3), random.nextInt(-1, 2));
        return switch (random.nextInt(3)) {
            case 0 -> KeyState.deleted(base);
            case 1 ->
                new KeyState(
                        base,
                        STRING,
                        random.nextInt(4) == 0 ? null : Integer.toString(random.nextInt(20)),
                        "",
                        expiry,
                        random.nextBoolean() ? Map.of() : Map.of(random.nextInt(2), part(random)),
                        Map.of());
            default ->
                new KeyState(
                        base,
                        SET,
                        null,
                        "",
                        expiry,
                        Map.of(),
                        Map.of("m" + random.nextInt(2), element(random), "n", element(random)));
        };
    }

    private static Part part(SplittableRandom random) {
        return new Part(random.nextInt(3), BigDecimal.valueOf(random.nextInt(3)));
    }

    private static Element element(SplittableRandom random) {
        if (random.nextBoolean()) {
            return new Element(
                    Stamp.of(random.nextInt(3), 1), random.nextBoolean(), 0, random.nextBoolean() ? "" : "v");
        }
        int region = random.nextInt(2, 4);
        Count count = Count.from(BigDecimal.valueOf(random.nextInt(-1, 2)))
                .added(region, Stamp.of(random.nextInt(3, 6), region), BigDecimal.valueOf(random.nextInt(30), 1));
        return Element.field(Stamp.of(random.nextInt(3), 1), random.nextInt(2), count);
    }

    private static KeyState added(KeyState state, int region, long stamp, long by, long found) {
        return state.added(STRING, region, stamp, BigDecimal.valueOf(found), BigDecimal.valueOf(found + by));
    }

    @Test
    void aLateValueDoesNotBringADeletedKeyBack() {
        KeyState old = KeyState.stored(1, STRING, "v", "", Expiry.NEVER);
        KeyState deleted = KeyState.deleted(2);
        assertThat(Merge.of(deleted, old)).isEqualTo(deleted);
    }

    @Test
    void incrementsOfAllRegionsAddUp() {
        KeyState start = KeyState.stored(1, STRING, "10", "", Expiry.NEVER);
        KeyState eu = added(added(start, 1, 2, 5, 10), 1, 4, 1, 15);
        KeyState us = added(start, 2, 3, 7, 10);
        assertThat(Merge.of(eu, us).text()).isEqualTo("23");
        assertThat(Merge.of(Merge.of(eu, us), us).text()).as("again").isEqualTo("23");
    }

    @Test
    void aCounterThatExpiredBeginsAnewInAllRegions() {
        KeyState old = KeyState.stored(Stamp.of(100, 1), STRING, "50", "", 200);
        KeyState eu = old.current(300);
        KeyState us = old.current(999);
        assertThat(eu).isEqualTo(us);
        KeyState both = Merge.of(added(eu, 1, Stamp.of(300, 1), 2, 0), added(us, 2, Stamp.of(999, 2), 3, 0));
        assertThat(both.text()).isEqualTo("5");
        assertThat(both.exists(1_000)).isTrue();
        assertThat(Merge.of(both, old)).isEqualTo(both);
    }

    @Test
    void bytesThatAreNoStateAreRefused() {
        byte[] event = StateFormat.write(added(KeyState.stored(7, STRING, "v", "", 5), 1, 2, 3, 4), false);
        assertThat(StateFormat.read(event)).isNotNull();
        SplittableRandom random = new SplittableRandom(3);
        for (int length = 0; length < event.length; length++) {
            assertThat(StateFormat.read(java.util.Arrays.copyOf(event, length))).isNull();
        }
        for (int i = 0; i < 100_000; i++) {
            byte[] other = event.clone();
            other[random.nextInt(other.length)] = (byte) random.nextInt();
            other[random.nextInt(other.length)] = (byte) random.nextInt();
            StateFormat.read(other); // a state or null, but no exception, and no memory for lengths that are not there
        }
    }
}
