package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Identifiers;
import dev.torc.store.hashing.PlacementRules;
import dev.torc.store.hashing.PlacementRules.Group;
import dev.torc.store.hashing.PlacementRules.Names;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HomesTest {
    @Test
    void theStampsOfRegionsStayWithTheirKey() {
        assertThat(Homes.of(WholeDatabases.NONE, "0,7,pqueue").ofLatin1(Keyspace.HIDDEN, "queue:1"))
                .isEqualTo(7);
    }

    private static Names prefixes(String... prefixes) {
        return new Names(List.of(prefixes), List.of());
    }

    private static Homes homes(PlacementRules rules) {
        return Homes.of(new WholeDatabases(1), rules.toString());
    }

    @Test
    void overlappingGroupsMergeIntoTheOldest() {
        PlacementRules rules = PlacementRules.NONE
                .with(0, prefixes("queue:a"))
                .with(0, new Names(List.of(), List.of("celery", "queue:b")))
                .with(0, prefixes("bull:"))
                .with(1, prefixes("queue:"));
        assertThat(rules.groups()).hasSize(4);
        assertThat(rules.with(0, prefixes("bull:"))).isEqualTo(rules);

        PlacementRules merged = rules.with(0, prefixes("queue:"));
        assertThat(merged.of(0))
                .containsExactly(
                        new Group(
                                0,
                                Slots.ofLatin1("queue:a"),
                                new Names(List.of("queue:", "queue:a"), List.of("celery", "queue:b"))),
                        rules.groups().get(2));
        assertThat(homes(merged).ofLatin1(0, "celery-task-meta")).isEqualTo(Slots.ofLatin1("celery-task-meta"));
    }

    @Test
    void aRuleOverridesAHashTagAndAlsoAppliesToIt() {
        Homes homes = homes(PlacementRules.NONE.with(0, prefixes("queue:")).with(0, prefixes("user:")));
        int queues = homes.ofLatin1(0, "queue:");
        assertThat(homes.ofLatin1(0, "queue:{a}")).isEqualTo(queues);
        assertThat(homes.ofLatin1(0, "queue:{user:1}")).isEqualTo(queues);
        assertThat(homes.ofLatin1(0, "lock:{queue:a}")).isEqualTo(queues);
        assertThat(homes.ofLatin1(0, "lock:{a}")).isEqualTo(Slots.ofLatin1("a"));
        assertThat(homes.ofLatin1(1, "queue:{a}")).isEqualTo(Slots.ofLatin1("a"));
        assertThat(homes.ofLatin1(16, "queue:{a}")).isEqualTo(WholeDatabases.homeOf(16));
    }

    @Test
    void theTableFindsWhatALinearSearchFinds() {
        Random random = new Random(1);
        for (int round = 0; round < 200; round++) {
            PlacementRules rules = PlacementRules.NONE;
            for (int i = 0; i < 6; i++) {
                rules = rules.with(0, new Names(List.of(name(random, 3)), List.of(name(random, 0))));
            }
            assertThat(PlacementRules.parse(rules.toString())).isEqualTo(rules);
            Homes homes = homes(rules);
            for (int i = 0; i < 100; i++) {
                String key = name(random, 0);
                List<Group> matching = rules.overlapping(0, new Names(List.of(), List.of(key))).stream()
                        .filter(group -> group.names().keys().contains(key)
                                || group.names().prefixes().stream().anyMatch(key::startsWith))
                        .toList();
                assertThat(matching).hasSizeLessThan(2);
                assertThat(homes.ofLatin1(0, key))
                        .as("'%s' under %s", key, rules)
                        .isEqualTo(
                                matching.isEmpty()
                                        ? Slots.ofLatin1(key)
                                        : matching.getFirst().slot());
            }
        }
    }

    @Test
    void theRuleForIdentifiersSparesWordsAndMergesWithWhatItOverlaps() {
        Names identifiers = new Names(List.of(), List.of(), true);
        PlacementRules rules = PlacementRules.NONE
                .with(0, prefixes("feed:"))
                .with(0, new Names(List.of("face"), List.of()))
                .with(0, new Names(List.of(), List.of("7")))
                .with(0, new Names(List.of(), List.of("beef")))
                .with(0, identifiers);
        assertThat(PlacementRules.parse(rules.toString())).isEqualTo(rules);
        assertThat(rules.groups()).hasSize(3);
        Group group = rules.groups().get(1);
        assertThat(group.names()).isEqualTo(new Names(List.of("face"), List.of("7"), true));

        Homes homes = homes(rules);
        assertThat(List.of("1", "9f3a07c1.reply", "deadbeef", "DEADBEEF-1", "lock:{42}"))
                .allMatch(key -> homes.ofLatin1(0, key) == group.slot());
        assertThat(List.of("deadbee", "Deadbeef", "added:1", "cafe:menu", ""))
                .allMatch(key -> homes.ofLatin1(0, key) == Slots.ofLatin1(key));
        assertThat(homes.keepsTogether(0, new Names(List.of("12:"), List.of("abcdef01"), true)))
                .isTrue();
        assertThat(homes.keepsTogether(0, prefixes("abc"))).isFalse();
        assertThat(homes(rules.without(group, identifiers)).ofLatin1(0, "1")).isEqualTo(Slots.ofLatin1("1"));
    }

    @Test
    void identifiersAreTheSameInTextAndInMemory() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String letters =
                    List.of("af09", "AF09", "afAF0", "af0`g/:", "AF0@G").get(i % 5);
            String name = random.ints(random.nextInt(10), 0, letters.length())
                    .mapToObj(at -> letters.substring(at, at + 1))
                    .collect(Collectors.joining());
            try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
                assertThat(Identifiers.begin(copy.address(), name.length()))
                        .as(name)
                        .isEqualTo(Identifiers.begin(name));
            }
        }
    }

    private static String name(Random random, int shortest) {
        return random.ints(random.nextInt(shortest, 6), 0, 4)
                .mapToObj(i -> "a,; \u00ff".substring(i + i / 3, i + i / 3 + 1))
                .collect(Collectors.joining());
    }

    @Test
    void rulesAreBounded() {
        assertThatThrownBy(() -> PlacementRules.NONE.with(0, prefixes("x".repeat(PlacementRules.NAME_MAX + 1))))
                .hasMessageContaining("too long");
        PlacementRules rules = PlacementRules.NONE;
        for (int i = 0; i < PlacementRules.GROUPS_MAX; i++) {
            rules = rules.with(0, prefixes(i + ":"));
        }
        PlacementRules full = rules;
        assertThatThrownBy(() -> full.with(0, prefixes("more"))).hasMessageContaining("too many");
        assertThat(homes(full.with(0, prefixes(""))).isWhole(0)).isTrue();
    }
}
