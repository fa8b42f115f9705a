package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A builder makes the same collection as adding entry after entry. */
class CollectionBuilderTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final EncodingLimits limits = new EncodingLimits();

    @Large
    @ParameterizedTest
    @EnumSource(Kind.class)
    void entriesInAnyOrderAndTwiceGiveTheSameCollection(Kind kind) {
        try (PageHeap pages = new PageHeap(1L << 30);
                BufferSpace builtSpace = new BufferSpace(pages);
                BufferSpace addedSpace = new BufferSpace(pages)) {
            Collection built = new Collection(builtSpace, 7);
            Collection added = new Collection(addedSpace, 7);
            CollectionBuilder builder = new CollectionBuilder(built);
            for (int round = 0; round < 600; round++) {
                builtSpace.clear();
                addedSpace.clear();
                built.open(kind, null);
                added.open(kind, null);
                builder.begin();
                int duplicates = fill(builder, added, random.nextInt(round % 10 == 0 ? 700 : 20));
                builder.end().check();
                assertThat(builder.duplicates()).isEqualTo(duplicates);
                assertThat(entries(built)).as("seed 1, round %d", round).isEqualTo(entries(added));
                assertThat(builder.exceeds(limits)).isEqualTo(added.exceeds(limits));
            }
        }
    }

    /** Returns how many entries have repeated a name. */
    private int fill(CollectionBuilder builder, Collection added, int entries) {
        int duplicates = 0;
        int disorder = random.nextBoolean() ? 10 : 2000;
        int texts = random.nextInt(3);
        long step = 1L << random.nextInt(50);
        for (int i = 0; i < entries; i++) {
            int n = random.nextInt(disorder) == 0 ? random.nextInt(i + 1) : i;
            String name = texts > n % 2 ? "name" + (1000 + n) : Long.toString((n - 3) * step);
            String value = "v".repeat(random.nextInt(random.nextInt(30) == 0 ? 200 : 20));
            double score = added.kind().isScored() ? Math.floorDiv(i, 2) * (texts == 1 ? 0.5 : 1) : 0;
            try (NativeBuffer bytes = NativeBuffer.copyOf(name + value)) {
                long at = bytes.address();
                int length = name.length();
                builder.add(at, length, score, at + length, value.length());
                duplicates += added.addEntry(at, length, score, at + length, value.length()) ? 0 : 1;
            }
        }
        return duplicates;
    }

    private static List<String> entries(Collection of) {
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < of.count(); i++) {
            long entry = of.entry(i);
            entries.add(Arrays.toString(of.nameToArray(entry))
                    + (of.kind().isScored() ? of.score(entry) : 0)
                    + (of.kind().hasValue() ? Arrays.toString(of.valueToArray(entry)) : ""));
        }
        if (of.isLarge() && !of.kind().isOrdered) {
            entries.sort(null); // a leaf's order depends on how it was filled
        }
        return entries;
    }
}
