package dev.torc.commands.feature.region;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Three regions write tagged values and invalidate tags. They hear of some values, and of no invalidation. After the
 * repair each has the last value of each key, unless its tag was invalidated later.
 */
class RandomGapsTest {
    private static final int RUNS = Integer.getInteger("torc.region.runs", 50);
    private static final int STEPS = 30;
    private static final int KEYS = 8;
    private static final int SLOT = 15_495;
    private static final List<String> WRITES =
            List.of("set K vN", "set K N", "incrby K N", "hset K f N", "sadd K N", "zadd K N m", "rpush K N");

    private record Value(String tag, String digest) {}

    private final List<Region> regions = new ArrayList<>();
    private final Map<String, Value> expected = new HashMap<>();
    private final StringBuilder story = new StringBuilder();
    private SplittableRandom random = new SplittableRandom();
    private int tags;

    @AfterEach
    void close() {
        regions.forEach(Region::close);
    }

    @Large
    @Test
    void allValuesComeBackThatWereNotInvalidated() {
        for (String name : List.of("eu", "us", "ap")) {
            regions.add(new Region(name, "region-replicate", "*", "region-homes", "{a}0 eu"));
        }
        long first = Long.getLong("torc.seed", 1);
        for (long seed = first; seed < first + RUNS; seed++) {
            random = new SplittableRandom(seed);
            story.setLength(0);
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            repair();
            compare(seed);
            // A released relay has no history. It has a region forget its tagged values, and sends the living ones.
            Region hearing = regions.get(random.nextInt(1, regions.size()));
            run(hearing, "region forget slots " + SLOT + " " + SLOT + " tagged");
            regions.getFirst().tellSlot(hearing, SLOT);
            compare(seed);
        }
    }

    private void step() {
        regions.forEach(region -> region.commands.advance(2));
        int number = random.nextInt(KEYS);
        String key = "{a}" + number;
        Region region = regions.get(random.nextInt(regions.size()));
        Value old = expected.get(key);
        if (old != null && random.nextInt(3) == 0) {
            run(region, "invalidate tag " + old.tag);
            expected.values().removeIf(value -> value.tag.equals(old.tag));
            tags++; // a region that has not heard of the invalidation would write a dead value with this tag
            return;
        }
        Region writer = number == 0 ? regions.getFirst() : region; // only that key has a home, and may be a list
        String write = WRITES.get(random.nextInt(WRITES.size() - (number == 0 ? 0 : 1)));
        String tag = "t" + tags + "." + random.nextInt(2);
        run(writer, "del " + key);
        run(writer, write.replace("K", key).replace("N", Integer.toString(random.nextInt(1, 100))));
        run(writer, "tag " + key + " " + tag);
        expected.put(key, new Value(tag, writer.run("debug digest-value " + key)));
        regions.stream()
                .filter(other -> other != writer && random.nextBoolean())
                .forEach(other -> writer.tell(other, key));
    }

    private void run(Region region, String command) {
        String reply = region.run(command);
        story.append(regions.indexOf(region) + ": " + command + " -> " + reply);
        assertThat(reply).as(command).doesNotStartWith("-");
    }

    /** Histories and keys travel in different partitions, so they come in any order. */
    private void repair() {
        List<Runnable> parts = new ArrayList<>();
        for (Region from : regions) {
            for (Region to : regions) {
                if (from != to) {
                    parts.add(() -> from.tellHistory(to));
                    parts.add(() -> from.tellSlot(to, SLOT));
                }
            }
        }
        while (!parts.isEmpty()) {
            parts.remove(random.nextInt(parts.size())).run();
        }
    }

    private void compare(long seed) {
        String missing = regions.getFirst().run("debug digest-value missing");
        for (int number = 0; number < KEYS; number++) {
            String key = "{a}" + number;
            for (Region region : regions) {
                assertThat(region.run("debug digest-value " + key))
                        .as("%s in region %d, seed %d%n%s", key, regions.indexOf(region), seed, story)
                        .isEqualTo(expected.get(key) instanceof Value value ? value.digest : missing);
            }
        }
    }
}
