package dev.torc.commands.feature.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeConnection;
import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.Extension;
import dev.torc.store.hashing.TagHash;
import java.lang.foreign.Arena;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TrackedKeysTest {
    private static final int KEYS = 300;

    /** Returns one of few hashes, so that several keys share each. */
    private static long place(int key) {
        return key % 100 * 0x9E3779B97F4A7C15L;
    }

    /** Returns up to three of 20 tags. */
    private static Extension tags(int key) {
        Extension extension = new Extension().beginTags(0);
        for (int i = 0; i < key % 4; i++) {
            extension.addTag(key * 31 % 20 + i * 20);
        }
        return extension;
    }

    @Test
    void remembersWhoHasReadWhatUntilItChanges() {
        long seed = Long.getLong("torc.seed", 1);
        Random random = new Random(seed);
        TrackedKeys tracked = new TrackedKeys(new PageHeap(PageHeap.RANGE));
        Map<Integer, Set<Long>> model = new HashMap<>();
        try (Arena arena = Arena.ofConfined()) {
            long address = arena.allocate(100).address();
            for (int i = 0; i < 50_000; i++) {
                int key = random.nextInt(KEYS);
                byte[] name = ("key" + key).repeat(1 + key % 5).getBytes(StandardCharsets.US_ASCII);
                Memory.copy(name, 0, address, name.length);
                if (random.nextInt(50) == 0) {
                    long least = random.nextLong(20);
                    tracked.removeClients(place(key), address, name.length, client -> client >= least);
                    Set<Long> readers = model.get(key);
                    if (readers != null && readers.removeIf(client -> client >= least) && readers.isEmpty()) {
                        model.remove(key);
                    }
                } else if (random.nextInt(10) > 0) {
                    long client = random.nextLong(20);
                    Set<Long> readers = model.computeIfAbsent(key, _ -> new TreeSet<>());
                    int expected = readers.add(client) ? readers.size() : 0;
                    assertThat(tracked.add(place(key), address, name.length, tags(key), client))
                            .as("seed " + seed)
                            .isEqualTo(expected);
                } else {
                    Set<Long> told = new TreeSet<>();
                    tracked.remove(place(key), address, name.length, told::add);
                    Set<Long> expected = model.remove(key);
                    assertThat(told).as("seed " + seed).isEqualTo(expected == null ? Set.of() : expected);
                }
            }
        }
        assertThat(tracked.keys()).as("seed " + seed).isEqualTo(model.size());
        assertThat(tracked.entries())
                .as("seed " + seed)
                .isEqualTo(model.values().stream().mapToInt(Set::size).sum());
        for (int tag = 0; tag < 60; tag++) {
            int hash = tag;
            long expected = model.keySet().stream()
                    .filter(key -> tags(key).hasTag(TagHash.narrow(hash)))
                    .count();
            assertThat(tracked.entriesOf(tag)).as("seed " + seed).hasSize((int) expected);
        }
        while (tracked.entries() > 0) {
            long some = tracked.someEntry();
            tracked.remove(TrackedKeys.hash(some), TrackedKeys.key(some), TrackedKeys.keyLength(some), _ -> {});
        }
        assertThat(tracked.keys()).as("seed " + seed).isZero();
    }

    @Test
    void forgetsClientsThatHaveGone() {
        TrackedKeys tracked = new TrackedKeys(new PageHeap(PageHeap.RANGE));
        try (Arena arena = Arena.ofConfined()) {
            long first = arena.allocate(10).address();
            long second = arena.allocate(10).address();
            Memory.putLong(first, 1);
            Memory.putLong(second, 2);
            for (long client = 0; client < 100; client++) {
                tracked.add(place(1), first, Long.BYTES, new Extension(), client);
                tracked.add(place(1), second, Long.BYTES, new Extension(), client);
            }

            tracked.removeClients(place(1), first, Long.BYTES, client -> client >= 3);
            tracked.removeClients(place(1), second, Long.BYTES, client -> true);

            assertThat(tracked.entries()).isEqualTo(3);
            assertThat(tracked.keys()).isEqualTo(1);
            Set<Long> told = new TreeSet<>();
            tracked.remove(place(1), first, Long.BYTES, told::add);
            assertThat(told).containsExactly(0L, 1L, 2L);
            assertThat(tracked.keys()).isZero();
        }
    }

    @Test
    void aNameHasTheTagsOfAllDatabasesInWhichItWasRead() {
        for (String tag : List.of("t0", "t1")) {
            try (CommandFixture commands = new CommandFixture()) {
                commands.client().protocol(3);
                for (String command : List.of(
                        "set k v tags 1 t0",
                        "select 1",
                        "set k v tags 1 t1",
                        "client tracking on",
                        "get k",
                        "select 0",
                        "get k")) {
                    assertThat(commands.run(command.split(" ", -1))).doesNotStartWith("-");
                }

                commands.run(commands.newClient(), "invalidate", "tag", tag);

                assertThat(((FakeConnection) commands.client().connection()).pushed())
                        .as(tag)
                        .contains("invalidate");
            }
        }
    }
}
