package dev.torc.app.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.combinations.Combination;
import dev.torc.commands.feature.combinations.Combination.Need;
import dev.torc.commands.feature.combinations.NamePattern;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RuleDerivationTest {
    private static final long MB = 1 << 20;

    private final List<Combination> used = new ArrayList<>();
    private final List<Rule> existing = new ArrayList<>();
    private final List<MemoryUse.Row> rows = new ArrayList<>();
    private final Map<MemoryUse.Name, Long> keyBytes = new HashMap<>();

    private Combination use(Need need, String... names) {
        List<NamePattern> keys = names.length == 0
                ? List.of(NamePattern.ALL)
                : Stream.of(names).map(NamePattern::of).toList();
        used.add(new Combination(0, need, keys, "COMMAND" + used.size(), "name=client" + used.size()));
        Combination added = used.getLast();
        List<NamePattern> tagged = Stream.of(names)
                .filter(name -> name.contains("{"))
                .map(NamePattern::of)
                .toList();
        if (need == Need.ONE_SLOT && !tagged.isEmpty()) {
            used.add(new Combination(0, Need.HASH_TAG, tagged, "", ""));
        }
        return added;
    }

    private void cache(String start, long bytes) {
        rows.add(new MemoryUse.Row(0, start, bytes, bytes));
    }

    private void state(String start, long bytes) {
        rows.add(new MemoryUse.Row(0, start, bytes, 0));
    }

    private SplitPlan plan() {
        return RuleDerivation.derive(used, existing, new MemoryUse(rows, keyBytes));
    }

    private List<String> rules() {
        return plan().added().stream().map(rule -> Rule.describe(rule.keys())).toList();
    }

    @Test
    void widensToFirstSegmentsAndKeepsApplicationsApart() {
        cache("page:", 100 * MB);
        state("queue:", 3 * MB);
        use(Need.ONE_SHARD, "queue:high", "queue:low");
        use(Need.ONE_SHARD, "jobs:mail:wait", "jobs:mail:17");
        use(Need.ONE_SHARD, "jobs:video:wait", "jobs:video:active");
        assertThat(rules()).containsExactly("jobs:*", "queue:*");
        assertThat(plan().stayingBytes()).isEqualTo(3 * MB);
        assertThat(plan().spreadingBytes()).isEqualTo(100 * MB);
        assertThat(plan().objection()).isEmpty();
    }

    @Test
    void keysThatChangeTheirDatabaseGetNoRuleOrStopTheSplit() {
        cache("page:", 100 * MB);
        use(Need.ONE_SHARD, "jobs:high", "jobs:low");
        use(Need.NO_RULE, "jobs:done:17");
        assertThat(rules()).containsExactly("jobs:high, jobs:low");
        assertThat(plan().objection()).isEmpty();

        Combination move = use(Need.NO_RULE, "jobs:low");
        assertThat(plan().objection().orElseThrow()).contains(move.origin(), "jobs:low to another database", move.id());
    }

    @Test
    void doesNotWidenIntoTheCache() {
        cache("shop:page:", 100 * MB);
        cache("app:", 10 * MB);
        use(Need.ONE_SHARD, "shop:queues:mail", "shop:queues:mail:reserved");
        use(Need.ONE_SHARD, "app:pending", "app:running");
        use(Need.ONE_SHARD, ":1:todo", ":1:done");
        assertThat(rules()).containsExactly("':1:done', ':1:todo'", "app:pending, app:running", "shop:queues:*");
    }

    @Test
    void doesNotWidenIntoMuchState() {
        state("app:user:", 100 * MB);
        use(Need.ONE_SHARD, "app:jobs:1", "app:jobs:2");
        assertThat(rules()).containsExactly("app:jobs:*");
    }

    @Test
    void namesWithoutASegmentStayExactAndAreMeasured() {
        cache("tasks-result-", 100 * MB);
        state("tasks", 5 * MB);
        keyBytes.put(new MemoryUse.Name(0, "tasks"), 5 * MB);
        use(Need.ONE_SHARD, "tasks", "mail");
        use(Need.ONE_SHARD, "mail", "video");
        use(Need.SPEED, "held", "held_index");
        assertThat(rules()).containsExactly("held, held_index", "mail, tasks, video");
        assertThat(plan().stayingBytes()).isEqualTo(5 * MB);
    }

    @Test
    void keysOfOneSlotJoinOnlyARuleThatWouldSeparateThem() {
        use(Need.ONE_SLOT, "latch:{mutex}", "chan:{mutex}");
        use(Need.ONE_SLOT, "lock:1", "chan:{lock:1}");
        use(Need.ONE_SLOT, "cart:{17}", "order:{17}");
        assertThat(rules()).isEmpty();
        use(Need.ONE_SHARD, "lock:1", "lock:2");
        assertThat(rules()).as("tagged keys follow their tag").containsExactly("lock:*");
        use(Need.ONE_SHARD, "latch:a", "latch:b");
        assertThat(rules()).containsExactly("'chan:{mutex}', latch:*", "lock:*");
    }

    @Test
    void leadingIdentifiersAreCoveredWithoutTheCache() {
        cache("cache:", 100 * MB);
        use(Need.ONE_SHARD, "bull:a", "bull:b");
        use(Need.ONE_SHARD, "9f3a07c1.reply", "9f3a07c1.other");
        assertThat(rules()).containsExactly("names that begin with an identifier", "bull:*");
        List<NamePattern> keys = plan().added().getFirst().keys();
        assertThat(List.of("email:1", "Django:1", "article:1", "db:1", "data:1", "feed:1"))
                .noneMatch(name -> keys.stream().anyMatch(key -> key.includes(NamePattern.key(name))));
        Random random = new Random(1);
        assertThat(Stream.generate(() -> new UUID(random.nextLong(), 0) + ".reply")
                        .flatMap(name -> Stream.of(name, name.toUpperCase(Locale.ROOT)))
                        .map(NamePattern::key)
                        .limit(10_000))
                .allMatch(name -> keys.stream().anyMatch(key -> key.includes(name)));
        assertThat(plan().stayingBytes()).isZero();
    }

    @Test
    void namesWithoutAPrefixNeedTheWholeDatabase() {
        cache("page:", 100 * MB);
        use(Need.ONE_SHARD, "queue:high", "queue:low");
        Combination culprit = use(Need.ONE_SHARD, "V1StGXR8_Z5jdHi6B-myT", "done");
        assertThat(rules()).containsExactly("all keys");
        assertThat(plan().objection().orElseThrow()).contains("names without a prefix", "--forget " + culprit.id());
    }

    @Test
    void aCacheWhoseNamesAreDigestsCountsAsIdentifiers() {
        cache("", 100 * MB);
        use(Need.ONE_SHARD, "tmp", "9f3a07c1");
        assertThat(plan().objection()).isPresent();
    }

    @Test
    void namesWhoKeepsTheDataFromSpreading() {
        cache("page:", 100 * MB);
        use(Need.ONE_SHARD, "queue:high", "queue:low");
        Combination culprit = use(Need.ONE_SHARD, "tmp:1", "page:1");
        assertThat(plan().objection().orElseThrow())
                .contains("little would spread", "COMMAND1 from name=client1", "page:*", "--forget " + culprit.id());
    }

    @Test
    void aScanningScriptStopsEvenAnEmptyCluster() {
        use(Need.ONE_SHARD, "a", "b");
        use(Need.DATABASE);
        assertThat(rules()).containsExactly("all keys");
        assertThat(plan().objection().orElseThrow()).contains("name=client1");
        rows.add(new MemoryUse.Row(1, "page:", MB, MB));
        assertThat(plan().objection()).as("another database spreads").isEmpty();
    }

    @Test
    void aFewJobsAloneAreNoObjection() {
        state("queue:", 1_000);
        use(Need.ONE_SHARD, "queue:high", "queue:low");
        assertThat(plan().objection()).isEmpty();
    }

    @Test
    void existingRulesAreNeitherRepeatedNorBlamed() {
        state("queue:", 100 * MB);
        existing.add(Rule.existing(0, List.of(NamePattern.prefix("queue:"))));
        use(Need.ONE_SHARD, "queue:high", "queue:low");
        assertThat(rules()).isEmpty();
        use(Need.ONE_SHARD, "queue:high", "done");
        assertThat(rules()).containsExactly("done, queue:*");
        assertThat(plan().objection()).isEmpty();
    }

    @Test
    void noRuleCoversSeveralDatabases() {
        use(Need.SEVERAL_DATABASES);
        assertThat(plan().objection().orElseThrow()).contains("name=client0", "several databases");
    }

    @Test
    void eachCombinationLiesInOneRuleAndNoRulesOverlap() {
        Random random = new Random(1);
        List<String> words = List.of("a", "ab", "q", "q:", "q:x", "q:x:1", "r:1", "r:s:t", "17", "z_1", "y", "x:y");
        for (int round = 0; round < 200; round++) {
            used.clear();
            rows.clear();
            cache(words.get(random.nextInt(words.size())), 100 * MB);
            for (int i = 0; i < 4; i++) {
                String tag = i < 2 ? "" : "{t}";
                use(
                        i < 2 ? Need.ONE_SHARD : Need.ONE_SLOT,
                        words.get(random.nextInt(words.size())) + tag,
                        words.get(random.nextInt(words.size())) + tag);
            }
            List<Rule> rules = plan().added();
            for (Combination each : used) {
                List<NamePattern> samples = each.keys().stream()
                        .map(key -> key.equals(NamePattern.IDENTIFIERS) ? NamePattern.key("18") : key)
                        .toList();
                Combination sample = new Combination(0, each.need(), samples, "", "");
                assertThat(rules.stream().filter(rule -> sample.overlaps(rule.keys())))
                        .as("%s in %s", each, used)
                        .hasSizeBetween(each.need() == Need.ONE_SHARD ? 1 : 0, 1)
                        .allMatch(rule -> rule.covers(sample));
            }
        }
    }
}
