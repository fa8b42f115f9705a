package dev.torc.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What other regions hear of shard {@code a}, whose node and topic are played by this test. */
class ShardChangesTest implements Nodes, OwnTopic, ShardChanges.Listener {
    private static final Node PRIMARY = new Node("a", 1, "127.0.0.1", 1, 0, "", "");

    private final List<String> sent = new ArrayList<>();
    private final List<ShardProgress> saved = new ArrayList<>();
    private final Map<String, String> refusals = new HashMap<>();
    private final Traffic traffic = new Traffic();
    private long nowMs = 1_000;
    private int position;
    private @Nullable List<String> changed = List.of();
    private List<String> patterns = List.of();
    private List<Integer> tags = List.of();
    private SlotSet slots = SlotSet.range(0, 99);
    private int topology = 1;
    private boolean keptTagged;
    private boolean isHistoryOwed;
    private boolean isKafkaAway;
    private SlotSet forgotten = SlotSet.NONE;
    private SlotSet owed = SlotSet.NONE;
    private long reachedMs;
    private Set<String> reachedWith = Set.of();
    private ShardChanges changes = begin(new ShardProgress("0", slots), false);

    private ShardChanges begin(ShardProgress start, boolean isFounding) {
        return new ShardChanges("a", start, isFounding, this, this, traffic, this, () -> nowMs);
    }

    private void steps(@Nullable Node primary, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            nowMs += 1_000;
            changes.step(primary);
        }
    }

    private void step() throws IOException {
        steps(PRIMARY, 1);
    }

    @Test
    void theTimePassesAKeyOnlyWhenKafkaHasIt() throws IOException {
        changed = List.of("k");
        isKafkaAway = true;
        assertThatThrownBy(this::step).hasMessageContaining("away");
        assertThat(reachedMs).isZero();
        assertThat(saved).isEmpty();

        isKafkaAway = false;
        step();

        assertThat(sent).containsExactly("k CHANGED");
        assertThat(reachedMs).isEqualTo(2_000);
        assertThat(saved).containsExactly(new ShardProgress("1", slots));
    }

    @Test
    void aRefusedKeyHoldsUpTheTimeAndIsAskedForAgainAlone() throws IOException {
        changed = List.of("k", "secret");
        refusals.put("CHANGED", "NOPERM no");
        assertThatThrownBy(this::step).hasMessageContaining("NOPERM");
        assertThatThrownBy(this::step).hasMessageContaining("NOPERM");
        changes.save();
        assertThat(reachedMs).isZero();
        assertThat(saved).isEmpty();

        refusals.clear();
        step();

        assertThat(sent).containsExactly("k CHANGED", "secret CHANGED");
        assertThat(reachedMs).isPositive();
    }

    @Test
    void anEventThatIsTooLargeBecomesAnInvalidation() throws IOException {
        changed = List.of("large");

        step();

        assertThat(sent).containsExactly("large OUTDATED");
        assertThat(traffic.line()).contains("1 too large");
    }

    @Test
    void aPatternComesAheadOfKeysInEachPartitionOfTheSlotsThatTheShardHadThen() throws IOException {
        step();
        move(SlotSet.range(9_000, 9_001));
        changed = List.of("k");
        patterns = List.of("p*");

        step();

        assertThat(sent).containsExactly("p* 0-99", "p* 9000-9001", "k CHANGED");
    }

    @Test
    void manyTagsComeInSeveralEvents() throws IOException {
        tags = IntStream.rangeClosed(-1, 999).boxed().toList();

        step();

        assertThat(sent).containsExactly("1000 tags from ffffffffffffffff 7", "1 tags from 3e7 7");
    }

    @Test
    void theTimeComesWithTheShardsThatMayHaveGotSlots() throws IOException {
        step();
        assertThat(reachedWith).containsExactly("a");

        move(SlotSet.NONE);
        step();

        assertThat(reachedWith).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void aGapCoversSlotsThatHaveMovedAwayAndHoldsUpTheTimeUntilReplicatedKeysAreSent() throws IOException {
        move(SlotSet.range(200, 299));
        changed = null;

        steps(PRIMARY, 10);

        assertThat(forgotten).isEqualTo(SlotSet.parse("0-99,200-299")).isEqualTo(owed);
        assertThat(keptTagged).isFalse();
        assertThat(isHistoryOwed).isTrue();
        assertThat(reachedMs).isZero();
        assertThat(saved).isEmpty();
        owed = SlotSet.NONE;
        step();
        assertThat(reachedMs).isEqualTo(nowMs);
    }

    @Test
    void theFirstRelayOfARegionMakesNobodyForget() throws IOException {
        changes = begin(ShardProgress.NONE, true);

        steps(PRIMARY, 5);

        assertThat(forgotten).isEqualTo(SlotSet.NONE);
        assertThat(owed).isEqualTo(slots);
    }

    @Test
    void aShardThatGotSlotsBeforeARelaySawItHasAGap() throws IOException {
        changes = begin(ShardProgress.NONE, false);

        steps(PRIMARY, 5);

        assertThat(forgotten).isEqualTo(slots);
    }

    @Test
    void aShardThatComesAndGoesUnderTheRelaysEyesCostsNoValues() throws IOException {
        move(SlotSet.NONE);
        changes = begin(ShardProgress.NONE, false);
        step();
        move(SlotSet.range(0, 99));
        step();
        move(SlotSet.NONE);
        steps(PRIMARY, 2);

        steps(null, 1);

        assertThat(changes.isDrained()).isTrue();
        assertThat(forgotten).isEqualTo(SlotSet.NONE);
    }

    @Test
    void theSlotsOfAShardThatLeavesUntoldAreForgotten() throws IOException {
        step();
        long beforeMs = reachedMs;

        steps(null, 5);

        assertThat(forgotten).isEqualTo(slots);
        assertThat(reachedMs).isEqualTo(beforeMs);
        assertThat(changes.isDrained()).isFalse();
        owed = SlotSet.NONE;
        steps(null, 1);
        assertThat(changes.isDrained()).isTrue();
    }

    // ---- the node

    private void move(SlotSet to) {
        slots = to;
        topology++;
    }

    @Override
    public SlotMap slots() {
        return SlotMap.alone(PRIMARY);
    }

    @Override
    public RespValue callAt(Node node, Object... words) throws IOException {
        if (words[1].equals("SHARDS")) {
            List<Object> own = List.of("a", "", 0, slots.toString());
            return reply(topology == 1 ? List.of(own) : List.of(own, List.of("b", "", 2, "")));
        }
        boolean isLost = changed == null || words[2].equals(Home.NOWHERE);
        List<Object> items = List.of(
                "a",
                Integer.toString(++position),
                isLost ? 0 : nowMs,
                isLost || changed == null ? "*-1" : changed,
                tags,
                0,
                patterns.stream().map(pattern -> List.of(pattern, nowMs)).toList(),
                topology,
                tags.stream().flatMap(tag -> List.of(tag, 7).stream()).toList());
        changed = List.of();
        patterns = List.of();
        return reply(items);
    }

    /** A key's event is the name of the subcommand that has asked for it. */
    @Override
    public void call(List<ClusterClient.Request> requests, ClusterClient.Replies replies) throws IOException {
        for (int i = 0; i < requests.size(); i++) {
            String subcommand = new String(requests.get(i).words()[1], ISO_8859_1);
            boolean isRefused = refusals.containsKey(subcommand)
                    && new String(requests.get(i).words()[2], ISO_8859_1).contains("secret");
            replies.take(i, reply(isRefused ? "-" + refusals.get(subcommand) : List.of(subcommand)));
        }
    }

    private static RespValue reply(Object value) throws IOException {
        ByteArrayInputStream bytes = new ByteArrayInputStream(resp(value).getBytes(ISO_8859_1));
        try (RespClient client = new RespClient(bytes, OutputStream.nullOutputStream(), bytes)) {
            return client.receive();
        }
    }

    private static String resp(Object value) {
        return switch (value) {
            case List<?> items ->
                "*" + items.size() + "\r\n"
                        + items.stream().map(ShardChangesTest::resp).collect(Collectors.joining());
            case Number number -> ":" + number + "\r\n";
            case String line when line.startsWith("-") || line.equals("*-1") -> line + "\r\n";
            default -> "$" + value.toString().length() + "\r\n" + value + "\r\n";
        };
    }

    // ---- the topic

    @Override
    public int partitions() {
        return 2;
    }

    @Override
    public Batch batch() {
        List<Event> events = new ArrayList<>();
        return new Batch() {
            @Override
            public void send(int slot, Event event) {
                events.add(event);
            }

            @Override
            public List<byte[]> await() throws IOException {
                if (isKafkaAway) {
                    throw new IOException("Kafka is away");
                }
                List<byte[]> tooLarge = new ArrayList<>();
                events.forEach(event -> take(event, tooLarge));
                return tooLarge;
            }
        };
    }

    private void take(Event event, List<byte[]> tooLarge) {
        if (event instanceof Event.Key key) {
            String text = new String(key.key(), ISO_8859_1) + " " + new String(key.state(), ISO_8859_1);
            if (text.matches("large.* CHANGED")) {
                tooLarge.add(key.key());
            } else {
                sent.add(text);
            }
        } else if (event instanceof Event.Match match) {
            sent.add(new String(match.pattern(), ISO_8859_1) + " " + match.slots());
        } else if (event instanceof Event.Tags(List<Event.Tag> all)) {
            sent.add("%d tags from %x %d"
                    .formatted(all.size(), all.getFirst().hash(), all.getFirst().number()));
        } else if (event instanceof Event.Forget range) {
            keptTagged |= range.reason() != Reason.RETOLD_TAGS;
            forgotten = forgotten.with(SlotSet.range(range.firstSlot(), range.lastSlot()));
        }
    }

    // ---- the rest of the relay

    @Override
    public void reached(String shard, long timeMs, Set<String> shards) {
        reachedMs = timeMs;
        reachedWith = shards;
    }

    @Override
    public void save(String shard, ShardProgress progress) {
        saved.add(progress);
    }

    @Override
    public void forgetting(String shard, SlotSet gone, String reason) {}

    @Override
    public void fetching(String shard, String region) {}

    @Override
    public void resend(SlotSet replicated, boolean withHistory) {
        isHistoryOwed = withHistory;
        owed = owed.with(replicated);
    }

    @Override
    public boolean hasResent() {
        return owed.isEmpty();
    }
}
