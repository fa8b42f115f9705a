package dev.torc.commands.data.key;

import static dev.torc.commands.data.key.EntryServer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.store.CollectionView;
import dev.torc.store.Keyspace;
import dev.torc.store.Record;
import dev.torc.values.stream.StreamCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Effects with changed bytes are refused, or leave a sound value. {@code -Dtorc.samples=1000000} plays more. */
class EntriesFuzzTest {
    static final List<String> STREAM_LIFE = List.of(
            "xadd k 1-1 f v",
            "xadd k 2-1 f 1234 g w",
            "xadd k 300-1 f v",
            "xgroup create k g 0",
            "xgroup create k h 0",
            "xreadgroup group g a count 2 streams k >",
            "xreadgroup group h b streams k >",
            "xgroup createconsumer k g c",
            "xclaim k g c 0 1-1",
            "xack k g 2-1",
            "xadd k maxlen 3 400-1 other v",
            "xdel k 300-1",
            "xsetid k 500-1",
            "xgroup delconsumer k g c",
            "xgroup destroy k h",
            "xtrim k maxlen 0",
            "xadd k 600-1 f v");

    private static final List<List<String>> LIVES = List.of(
            STREAM_LIFE,
            STREAM_LIFE,
            List.of("set k value ex 100 tags 2 a b", "setrange k 3 abc", "tag k c", "persist k"),
            List.of("rpush k a 12 3000 b", "lset k 1 x", "linsert k before x y", "ltrim k 1 2"),
            List.of("sadd k 1 22 333", "sadd k a b", "srem k a 22"),
            List.of("zadd k 1 a 2 b 2 c", "zadd k 0.5 c", "zremrangebyrank k 0 0"),
            List.of("hset k a 1 b 2", "hexpire k 100 fields 1 a", "hsetex k ex 50 fields 1 c 3", "hdel k b"));

    /** Effects, and the whole value to which they apply; that is empty for a missing key. */
    private record Step(String before, String effects) {}

    @Large
    @Test
    void changedEffectsNeverLeaveAMalformedValue() {
        long seed = Long.getLong("torc.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = steps();
        int accepted = 0;
        int samples = Integer.getInteger("torc.samples", 2_000);
        try (EntryServer target = new EntryServer()) {
            for (int i = 0; i < samples; i++) {
                Step step = steps.get(random.nextInt(steps.size()));
                target.run("del k");
                if (!step.before.isEmpty()) {
                    assertThat(target.apply("k", step.before)).isEqualTo(OK);
                }
                String reply = target.apply("k", changed(step.effects, random));
                assertThat(reply).as("seed %d, sample %d", seed, i).matches("(?s)(\\+OK|-MISFIT|-ERR bad effects).*");
                accepted += reply.equals(OK) ? 1 : 0;
                target.assertSound("k");
                assertStreamsAreSound(target.commands.keyspace());
            }
        }
        assertThat(accepted).isBetween(samples / 10, samples * 9 / 10);
    }

    private static void assertStreamsAreSound(Keyspace keyspace) {
        for (int p = 0; p < keyspace.partitions(); p++) {
            int number = p;
            keyspace.walks().forEach(keyspace.partition(p), 0, Long.MIN_VALUE, record -> {
                if (Record.type(record) == Record.STREAM) {
                    assertThat(new StreamCheck().problem(new CollectionView().open(keyspace.partition(number), record)))
                            .isEmpty();
                }
            });
        }
    }

    private static List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        try (EntryServer source = new EntryServer()) {
            for (List<String> life : LIVES) {
                source.run("del k");
                String before = "";
                Step last = new Step("", "");
                for (String line : life) {
                    Step next = new Step(before, source.effectsOf(line));
                    steps.add(next);
                    steps.add(new Step(last.before, last.effects + next.effects));
                    last = next;
                    before = source.get("k").getFirst();
                    steps.add(new Step("", before));
                }
            }
        }
        return steps;
    }

    private static String changed(String effects, SplittableRandom random) {
        char[] bytes = effects.toCharArray();
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            int at = random.nextInt(bytes.length);
            int other = switch (random.nextInt(4)) {
                case 0 -> random.nextInt(256);
                case 1 -> bytes[at] ^ 1 << random.nextInt(8);
                case 2 -> bytes[at] + (random.nextBoolean() ? 1 : 255);
                default -> bytes[random.nextInt(bytes.length)];
            };
            bytes[at] = (char) (other & 0xFF);
        }
        return new String(bytes);
    }
}
