package dev.torc.proxy.merge;

import static dev.torc.proxy.merge.PartReplies.orError;

import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.resp.Answer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Merges the primaries' replies to administrative commands into what one server would reply. */
public final class AdminMerges {
    private static final String VERBATIM_FORMAT = "txt:";
    private static final ReplyTree LAST_UPDATED = ReplyTree.scalar('$', "timestamp-last-updated");

    private AdminMerges() {}

    /** For a command that changes something on each node. A null reply means that a node had nothing to change. */
    public static Merge ofChange(BufferPool pool, int parts) {
        return new PartReplies(pool, parts, orError(true, (replies, output) -> {
            int part = IntStream.range(0, parts)
                    .filter(i -> !ReplyTree.read(replies.address(i)).isNull())
                    .findFirst()
                    .orElse(0);
            return replies.writePart(part, output);
        }));
    }

    /** For one node's reply to CONFIG GET, from which it removes the settings that the client may not read. */
    public static Merge ofSettings(BufferPool pool, Predicate<String> isShown) {
        return merging(pool, 1, replies -> {
            Map<ReplyTree, ReplyTree> settings = replies.getFirst().fields();
            settings.keySet().removeIf(name -> !isShown.test(name.text()));
            settings.computeIfPresent(ReplyTree.scalar('$', "cluster-enabled"), (_, _) -> ReplyTree.scalar('$', "no"));
            return replies.getFirst().withFields(settings);
        });
    }

    /** For LASTSAVE: every shard has been saved since the earliest of the times. */
    public static Merge ofLastSave(BufferPool pool, int parts) {
        return merging(pool, parts, times -> ReplyTree.of(numbers(times).min().orElseThrow()));
    }

    /** For LATENCY RESET. Nodes mostly have the same events, so their sum would count each several times. */
    public static Merge ofLatencyReset(BufferPool pool, int parts) {
        return new PartReplies(
                pool,
                parts,
                orError(true, rule(counts -> ReplyTree.of(numbers(counts).max().orElseThrow()))));
    }

    /** For ACL LOG: the newest entries of all nodes. */
    public static Merge ofAclLog(BufferPool pool, int parts, long count) {
        Comparator<ReplyTree> byTime = Comparator.comparingLong(entry ->
                entry.fields().getOrDefault(LAST_UPDATED, ReplyTree.of(0)).number());
        return merging(
                pool,
                parts,
                logs -> ReplyTree.array(elements(logs).stream()
                        .sorted(byTime.reversed())
                        .limit(count)
                        .toList()));
    }

    /** For reports in prose: each node's text follows its address. It fails only if all nodes do. */
    public static Merge ofReports(BufferPool pool, List<String> nodes, boolean resp3) {
        return new PartReplies(pool, nodes.size(), (replies, output) -> {
            if (IntStream.range(0, nodes.size()).allMatch(replies::isError)) {
                return replies.writePart(0, output);
            }
            List<String> sections = new ArrayList<>();
            for (int i = 0; i < nodes.size(); i++) {
                ReplyTree reply = ReplyTree.read(replies.address(i));
                String text = reply.text().substring(reply.type() == '=' ? VERBATIM_FORMAT.length() : 0);
                sections.add("# " + nodes.get(i) + "\n" + text.stripTrailing() + "\n");
            }
            return output.append(
                    new Answer(resp3).verbatim(String.join("\n", sections)).bytes());
        });
    }

    /** For MEMORY STATS: sums, and the mean of each ratio. */
    public static Merge ofMemoryStats(BufferPool pool, int parts) {
        return merging(pool, parts, stats -> byField(stats, AdminMerges::memoryFigure));
    }

    private static ReplyTree memoryFigure(String name, List<ReplyTree> values) {
        ReplyTree first = values.getFirst();
        if (first.isAggregate()) {
            return byField(values, AdminMerges::memoryFigure);
        }
        if (first.type() == ':') {
            return ReplyTree.of(numbers(values).sum() / (name.equals("keys.bytes-per-key") ? values.size() : 1));
        }
        double mean = values.stream()
                .mapToDouble(value -> Double.parseDouble(value.text()))
                .average()
                .orElseThrow();
        return ReplyTree.scalar(first.type(), Double.toString(mean));
    }

    /** For LATENCY LATEST: each event's newest sample, and its maximum on any node. */
    public static Merge ofLatestLatencies(BufferPool pool, int parts) {
        return merging(pool, parts, lists -> {
            Map<ReplyTree, ReplyTree> events = new LinkedHashMap<>();
            elements(lists).forEach(event -> events.merge(event.item(0), event, AdminMerges::latest));
            return ReplyTree.array(List.copyOf(events.values()));
        });
    }

    /** An event is its name, the time and duration of its last sample, and its maximum. */
    private static ReplyTree latest(ReplyTree one, ReplyTree other) {
        Comparator<ReplyTree> order = Comparator.<ReplyTree>comparingLong(
                        event -> event.item(1).number())
                .thenComparingLong(event -> event.item(2).number());
        ReplyTree newer = order.compare(one, other) >= 0 ? one : other;
        long max = Math.max(one.item(3).number(), other.item(3).number());
        return ReplyTree.array(List.of(newer.item(0), newer.item(1), newer.item(2), ReplyTree.of(max)));
    }

    /** For LATENCY HISTORY: the worst sample of each second, as on one server. */
    public static Merge ofLatencyHistory(BufferPool pool, int parts) {
        return merging(pool, parts, lists -> {
            Map<Long, ReplyTree> samples = new TreeMap<>();
            for (ReplyTree sample : elements(lists)) {
                samples.merge(
                        sample.item(0).number(),
                        sample,
                        (one, other) -> one.item(1).number() >= other.item(1).number() ? one : other);
            }
            return ReplyTree.array(List.copyOf(samples.values()));
        });
    }

    /** For LATENCY HISTOGRAM. */
    public static Merge ofHistograms(BufferPool pool, int parts) {
        return merging(
                pool,
                parts,
                replies -> byField(
                        replies,
                        (_, command) -> byField(
                                command,
                                (_, values) -> values.getFirst().isAggregate()
                                        ? cumulative(values)
                                        : ReplyTree.of(numbers(values).sum()))));
    }

    /** Adds cumulative histograms. Each lists only the buckets at which its count grows. */
    private static ReplyTree cumulative(List<ReplyTree> histograms) {
        Map<Long, Long> calls = new TreeMap<>();
        for (ReplyTree histogram : histograms) {
            long before = 0;
            for (Map.Entry<ReplyTree, ReplyTree> bucket : histogram.fields().entrySet()) {
                calls.merge(bucket.getKey().number(), bucket.getValue().number() - before, Long::sum);
                before = bucket.getValue().number();
            }
        }
        Map<ReplyTree, ReplyTree> buckets = new LinkedHashMap<>();
        long total = 0;
        for (Map.Entry<Long, Long> bucket : calls.entrySet()) {
            total += bucket.getValue();
            buckets.put(ReplyTree.of(bucket.getKey()), ReplyTree.of(total));
        }
        return histograms.getFirst().withFields(buckets);
    }

    /** For HOTKEYS GET: the totals are sums, and each ranking has the keys of all nodes. */
    public static Merge ofHotKeys(BufferPool pool, int parts) {
        PartReplies.Rule merged = rule(replies -> replies.stream().anyMatch(ReplyTree::isNull)
                ? ReplyTree.scalar(
                        '-', "ERR some primaries have not tracked hot keys. Send HOTKEYS STOP, then HOTKEYS START")
                : ReplyTree.array(List.of(byField(elements(replies), AdminMerges::hotKeysField))));
        return new PartReplies(
                pool,
                parts,
                orError(
                        false,
                        (replies, output) -> trees(replies).stream().allMatch(ReplyTree::isNull)
                                ? replies.writePart(0, output)
                                : merged.write(replies, output)));
    }

    private static ReplyTree hotKeysField(String name, List<ReplyTree> values) {
        return switch (name) {
            case "selected-slots" -> slotRanges(elements(values));
            case "by-cpu-time-us", "by-net-bytes" -> ranking(values);
            case "collection-start-time-unix-ms" ->
                ReplyTree.of(numbers(values).min().orElseThrow());
            case "tracking-active", "sample-ratio", "collection-duration-ms" ->
                ReplyTree.of(numbers(values).max().orElseThrow());
            default -> ReplyTree.of(numbers(values).sum());
        };
    }

    private static ReplyTree ranking(List<ReplyTree> rankings) {
        ReplyTree sums =
                byField(rankings, (_, costs) -> ReplyTree.of(numbers(costs).sum()));
        Map<ReplyTree, ReplyTree> sorted = new LinkedHashMap<>();
        sums.fields().entrySet().stream()
                .sorted(Comparator.comparingLong(key -> -key.getValue().number()))
                .forEach(key -> sorted.put(key.getKey(), key.getValue()));
        return sums.withFields(sorted);
    }

    /** Joins ranges of slots. A range of one slot has one number. */
    private static ReplyTree slotRanges(List<ReplyTree> ranges) {
        BitSet slots = new BitSet();
        ranges.forEach(range -> slots.set(
                (int) range.item(0).number(), (int) range.items().getLast().number() + 1));
        List<ReplyTree> joined = new ArrayList<>();
        for (int first = slots.nextSetBit(0); first >= 0; first = slots.nextSetBit(slots.nextClearBit(first))) {
            joined.add(ReplyTree.array(LongStream.of(first, slots.nextClearBit(first) - 1L)
                    .distinct()
                    .mapToObj(ReplyTree::of)
                    .toList()));
        }
        return ReplyTree.array(joined);
    }

    /** Merges maps. The function gets a field's name, and its values in the maps that have it. */
    private static ReplyTree byField(List<ReplyTree> maps, BiFunction<String, List<ReplyTree>, ReplyTree> merge) {
        Map<ReplyTree, List<ReplyTree>> values = new LinkedHashMap<>();
        for (ReplyTree map : maps) {
            map.fields()
                    .forEach((name, value) ->
                            values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
        }
        Map<ReplyTree, ReplyTree> merged = new LinkedHashMap<>();
        values.forEach((name, all) -> merged.put(name, merge.apply(name.text(), all)));
        return maps.getFirst().withFields(merged);
    }

    private static List<ReplyTree> elements(List<ReplyTree> arrays) {
        return arrays.stream().flatMap(array -> array.items().stream()).toList();
    }

    private static LongStream numbers(List<ReplyTree> values) {
        return values.stream().mapToLong(ReplyTree::number);
    }

    private static Merge merging(BufferPool pool, int parts, Function<List<ReplyTree>, ReplyTree> merge) {
        return new PartReplies(pool, parts, orError(false, rule(merge)));
    }

    private static PartReplies.Rule rule(Function<List<ReplyTree>, ReplyTree> merge) {
        return (replies, output) -> output.append(merge.apply(trees(replies))
                .write(new StringBuilder())
                .toString()
                .getBytes(StandardCharsets.ISO_8859_1));
    }

    private static List<ReplyTree> trees(PartReplies replies) {
        return IntStream.range(0, replies.parts())
                .mapToObj(part -> ReplyTree.read(replies.address(part)))
                .toList();
    }
}
