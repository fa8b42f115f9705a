package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Random changes of a hash whose fields expire, and of Java's own maps; and the operations done to a second hash. */
class ExpiringHashModelTest {
    private static final int STEPS = 12_000;

    private record Field(String value, double expireAtMs) {}

    private final PageHeap pages = new PageHeap(1 << 30);
    private final Operations log = new Operations(pages);
    private final Collection hash = new Collection(new BufferSpace(pages), 7, new Sizes(3, 100, 4));
    private final Collection replica = new Collection(new BufferSpace(pages), 8);
    private final Map<String, Field> model = new HashMap<>();

    @AfterEach
    void free() {
        pages.close();
    }

    @ParameterizedTest
    @CsvSource({"1, 20", "2, 400", "3, 3000"})
    void fieldsKeepTheirTimesAndGoWhenThesePass(long seed, int range) {
        SplittableRandom random = new SplittableRandom(seed);
        hash.open(Kind.EXPIRING_HASH, log);
        replica.open(Kind.EXPIRING_HASH, null);
        for (int now = 0; now < STEPS; now++) {
            String name = "f" + random.nextInt(range);
            change(random, now, Text.of(name), name);
            if (now % 500 == 0) {
                hash.hideExpired(now);
                assertShows(hash, now);
                hash.hideExpired(-1);
                int before = model.size();
                int at = now;
                model.values().removeIf(field -> field.expireAtMs() < at);
                assertThat(hash.removeExpired(now, Integer.MAX_VALUE)).isEqualTo(before - model.size());
                Operations.apply(replica, log.address(), (int) log.length());
                log.clear();
                for (Collection each : List.of(hash, replica)) {
                    each.check();
                    assertShows(each, now);
                }
            }
        }
    }

    /** Small and large hashes, also with fields of one hash, become such in which times can be set. */
    @ParameterizedTest
    @CsvSource({"1", "100", "700", "20000"})
    void aPlainHashGetsTimes(int fields) {
        SplittableRandom random = new SplittableRandom(fields);
        Collection plain = new Collection(new BufferSpace(pages), 9, new Sizes(3, 100, 4));
        plain.open(Kind.HASH, null);
        for (int i = 0; i < fields; i++) {
            Text name = Text.of("f" + i);
            Text value = Text.of("v".repeat(random.nextInt(100) == 0 ? 300 : random.nextInt(30)));
            plain.put(name.address(), name.length(), value.address(), value.length());
            model.put("f" + i, new Field(Memory.toLatin1(value.address(), value.length()), Kind.NEVER));
        }
        hash.open(Kind.EXPIRING_HASH, null);
        hash.putAll(plain);
        hash.check();
        assertShows(hash, 0);
        for (int now = 0; now < 3_000; now++) {
            String name = "f" + random.nextInt(2 * fields);
            change(random, now, Text.of(name), name);
        }
        hash.check();
        hash.hideExpired(3_000);
        assertShows(hash, 3_000);
    }

    private void change(SplittableRandom random, int now, Text field, String name) {
        double time = random.nextInt(3) == 0 ? Kind.NEVER : now + random.nextInt(2000);
        String value = "v".repeat(random.nextInt(100) == 0 ? 3000 : random.nextInt(30));
        Text bytes = Text.of(value);
        Field before = model.get(name);
        switch (random.nextInt(5)) {
            case 0, 1 -> {
                assertThat(hash.put(field.address(), field.length(), time, bytes.address(), bytes.length()))
                        .isEqualTo(before == null);
                model.put(name, new Field(value, time));
            }
            case 2 -> {
                hash.update(field.address(), field.length(), bytes.address(), bytes.length());
                model.put(name, new Field(value, before == null ? Kind.NEVER : before.expireAtMs()));
            }
            case 3 -> {
                if (before != null) {
                    hash.expireAt(hash.find(field.address(), field.length()), field.address(), field.length(), time);
                    model.put(name, new Field(before.value(), time));
                }
            }
            default -> assertThat(hash.remove(field.address(), field.length())).isEqualTo(model.remove(name) != null);
        }
    }

    private void assertShows(Collection of, long now) {
        Map<String, Field> living = new HashMap<>(model);
        living.values().removeIf(field -> field.expireAtMs() < now);
        Map<String, Field> walked = new HashMap<>();
        for (int i = of.next(0); i >= 0; i = of.next(i + 1)) {
            walked.put(name(of, of.entry(i)), field(of, of.entry(i)));
        }
        Map<String, Field> scanned = new HashMap<>();
        of.scan(0, 0, entry -> scanned.put(name(of, entry), field(of, entry)));
        assertThat(walked).isEqualTo(living);
        assertThat(scanned).isEqualTo(living);
        assertThat(of.count()).isEqualTo(living.size());
        model.keySet()
                .forEach(name -> assertThat(of.contains(
                                Text.of(name).address(), Text.of(name).length()))
                        .isEqualTo(living.containsKey(name)));
    }

    private static String name(Collection of, long entry) {
        return Memory.toLatin1(of.name(entry), of.nameLength(entry));
    }

    private static Field field(Collection of, long entry) {
        return new Field(Memory.toLatin1(of.value(entry), of.valueLength(entry)), of.score(entry));
    }
}
