package dev.torc.proxy.merge;

import static dev.torc.protocol.client.RespType.ARRAY;
import static dev.torc.protocol.client.RespType.ERROR;
import static dev.torc.protocol.client.RespType.INTEGER;
import static dev.torc.protocol.client.RespType.STRING;
import static dev.torc.protocol.client.RespType.VERBATIM;
import static dev.torc.proxy.merge.PartReplies.orError;

import dev.torc.memory.Memory;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.BufferPool;
import java.io.IOException;
import java.io.UncheckedIOException;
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
    private static final RespValue LAST_UPDATED = RespValue.of(STRING, "timestamp-last-updated");

    private AdminMerges() {}

    /** For a command that changes something on each node. A null reply means that a node had nothing to change. */
    public static Merge ofChange(BufferPool pool, int parts) {
        return new PartReplies(pool, parts, orError(true, (replies, output) -> {
            int part = IntStream.range(0, parts)
                    .filter(i -> !parse(replies, i).isNull())
                    .findFirst()
                    .orElse(0);
            return replies.writePart(part, output);
        }));
    }

    /** For one node's reply to CONFIG GET, from which it removes the settings that the client may not read. */
    public static Merge ofSettings(BufferPool pool, Predicate<String> isShown) {
        return merging(pool, 1, replies -> {
            Map<RespValue, RespValue> settings = fields(replies.getFirst());
            settings.keySet().removeIf(name -> !isShown.test(text(name)));
            settings.computeIfPresent(RespValue.of(STRING, "cluster-enabled"), (_, _) -> RespValue.of(STRING, "no"));
            return withFields(replies.getFirst(), settings);
        });
    }

    /** For LASTSAVE: every shard has been saved since the earliest of the times. */
    public static Merge ofLastSave(BufferPool pool, int parts) {
        return merging(pool, parts, times -> RespValue.of(numbers(times).min().orElseThrow()));
    }

    /** For LATENCY RESET. Nodes mostly have the same events, so their sum would count each several times. */
    public static Merge ofLatencyReset(BufferPool pool, int parts) {
        return new PartReplies(
                pool,
                parts,
                orError(true, rule(counts -> RespValue.of(numbers(counts).max().orElseThrow()))));
    }

    /** For ACL LOG: the newest entries of all nodes. */
    public static Merge ofAclLog(BufferPool pool, int parts, long count) {
        Comparator<RespValue> byTime =
                Comparator.comparingLong(entry -> number(fields(entry).getOrDefault(LAST_UPDATED, RespValue.of(0))));
        return merging(
                pool,
                parts,
                logs -> RespValue.of(
                        ARRAY,
                        elements(logs).stream()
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
                sections.add(
                        "# " + nodes.get(i) + "\n" + text(parse(replies, i)).stripTrailing() + "\n");
            }
            String report = String.join("\n", sections);
            return output.append(RespValue.of(resp3 ? VERBATIM : STRING, resp3 ? "txt:" + report : report)
                    .encoded());
        });
    }

    /** For MEMORY STATS: sums, and the mean of each ratio. */
    public static Merge ofMemoryStats(BufferPool pool, int parts) {
        return merging(pool, parts, stats -> byField(stats, AdminMerges::memoryFigure));
    }

    private static RespValue memoryFigure(String name, List<RespValue> values) {
        RespValue first = values.getFirst();
        if (first.type().hasItems()) {
            return byField(values, AdminMerges::memoryFigure);
        }
        if (first.type() == INTEGER) {
            return RespValue.of(numbers(values).sum() / (name.equals("keys.bytes-per-key") ? values.size() : 1));
        }
        double mean = values.stream()
                .mapToDouble(value -> Double.parseDouble(text(value)))
                .average()
                .orElseThrow();
        return RespValue.of(first.type(), Double.toString(mean));
    }

    /** For LATENCY LATEST: each event's newest sample, and its maximum on any node. */
    public static Merge ofLatestLatencies(BufferPool pool, int parts) {
        return merging(pool, parts, lists -> {
            Map<RespValue, RespValue> events = new LinkedHashMap<>();
            elements(lists).forEach(event -> events.merge(items(event).get(0), event, AdminMerges::latest));
            return RespValue.of(ARRAY, List.copyOf(events.values()));
        });
    }

    /** An event is its name, the time and duration of its last sample, and its maximum. */
    private static RespValue latest(RespValue one, RespValue other) {
        Comparator<RespValue> order = Comparator.<RespValue>comparingLong(
                        event -> number(items(event).get(1)))
                .thenComparingLong(event -> number(items(event).get(2)));
        RespValue newer = order.compare(one, other) >= 0 ? one : other;
        long max = Math.max(number(items(one).get(3)), number(items(other).get(3)));
        return RespValue.of(
                ARRAY,
                List.of(items(newer).get(0), items(newer).get(1), items(newer).get(2), RespValue.of(max)));
    }

    /** For LATENCY HISTORY: the worst sample of each second, as on one server. */
    public static Merge ofLatencyHistory(BufferPool pool, int parts) {
        return merging(pool, parts, lists -> {
            Map<Long, RespValue> samples = new TreeMap<>();
            for (RespValue sample : elements(lists)) {
                samples.merge(
                        number(items(sample).get(0)),
                        sample,
                        (one, other) ->
                                number(items(one).get(1)) >= number(items(other).get(1)) ? one : other);
            }
            return RespValue.of(ARRAY, List.copyOf(samples.values()));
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
                                (_, values) -> values.getFirst().type().hasItems()
                                        ? cumulative(values)
                                        : RespValue.of(numbers(values).sum()))));
    }

    /** Adds cumulative histograms. Each lists only the buckets at which its count grows. */
    private static RespValue cumulative(List<RespValue> histograms) {
        Map<Long, Long> calls = new TreeMap<>();
        for (RespValue histogram : histograms) {
            long before = 0;
            for (Map.Entry<RespValue, RespValue> bucket : fields(histogram).entrySet()) {
                calls.merge(number(bucket.getKey()), number(bucket.getValue()) - before, Long::sum);
                before = number(bucket.getValue());
            }
        }
        Map<RespValue, RespValue> buckets = new LinkedHashMap<>();
        long total = 0;
        for (Map.Entry<Long, Long> bucket : calls.entrySet()) {
            total += bucket.getValue();
            buckets.put(RespValue.of(bucket.getKey()), RespValue.of(total));
        }
        return withFields(histograms.getFirst(), buckets);
    }

    /** For HOTKEYS GET: the totals are sums, and each ranking has the keys of all nodes. */
    public static Merge ofHotKeys(BufferPool pool, int parts) {
        PartReplies.Rule merged = rule(replies -> replies.stream().anyMatch(RespValue::isNull)
                ? RespValue.of(
                        ERROR, "ERR some primaries have not tracked hot keys. Send HOTKEYS STOP, then HOTKEYS START")
                : RespValue.of(ARRAY, List.of(byField(elements(replies), AdminMerges::hotKeysField))));
        return new PartReplies(
                pool,
                parts,
                orError(
                        false,
                        (replies, output) -> parseAll(replies).stream().allMatch(RespValue::isNull)
                                ? replies.writePart(0, output)
                                : merged.write(replies, output)));
    }

    private static RespValue hotKeysField(String name, List<RespValue> values) {
        return switch (name) {
            case "selected-slots" -> slotRanges(elements(values));
            case "by-cpu-time-us", "by-net-bytes" -> ranking(values);
            case "collection-start-time-unix-ms" ->
                RespValue.of(numbers(values).min().orElseThrow());
            case "tracking-active", "sample-ratio", "collection-duration-ms" ->
                RespValue.of(numbers(values).max().orElseThrow());
            default -> RespValue.of(numbers(values).sum());
        };
    }

    private static RespValue ranking(List<RespValue> rankings) {
        RespValue sums =
                byField(rankings, (_, costs) -> RespValue.of(numbers(costs).sum()));
        Map<RespValue, RespValue> sorted = new LinkedHashMap<>();
        fields(sums).entrySet().stream()
                .sorted(Comparator.comparingLong(key -> -number(key.getValue())))
                .forEach(key -> sorted.put(key.getKey(), key.getValue()));
        return withFields(sums, sorted);
    }

    /** Joins ranges of slots. A range of one slot has one number. */
    private static RespValue slotRanges(List<RespValue> ranges) {
        BitSet slots = new BitSet();
        ranges.forEach(range -> slots.set(
                (int) number(items(range).get(0)), (int) number(items(range).getLast()) + 1));
        List<RespValue> joined = new ArrayList<>();
        for (int first = slots.nextSetBit(0); first >= 0; first = slots.nextSetBit(slots.nextClearBit(first))) {
            joined.add(RespValue.of(
                    ARRAY,
                    LongStream.of(first, slots.nextClearBit(first) - 1L)
                            .distinct()
                            .mapToObj(RespValue::of)
                            .toList()));
        }
        return RespValue.of(ARRAY, joined);
    }

    /** Merges maps. The function gets a field's name, and its values in the maps that have it. */
    private static RespValue byField(List<RespValue> maps, BiFunction<String, List<RespValue>, RespValue> merge) {
        Map<RespValue, List<RespValue>> values = new LinkedHashMap<>();
        for (RespValue map : maps) {
            fields(map)
                    .forEach((name, value) ->
                            values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
        }
        Map<RespValue, RespValue> merged = new LinkedHashMap<>();
        values.forEach((name, all) -> merged.put(name, merge.apply(text(name), all)));
        return withFields(maps.getFirst(), merged);
    }

    private static List<RespValue> elements(List<RespValue> arrays) {
        return arrays.stream().flatMap(array -> items(array).stream()).toList();
    }

    private static LongStream numbers(List<RespValue> values) {
        return values.stream().mapToLong(AdminMerges::number);
    }

    private static Merge merging(BufferPool pool, int parts, Function<List<RespValue>, RespValue> merge) {
        return new PartReplies(pool, parts, orError(false, rule(merge)));
    }

    private static PartReplies.Rule rule(Function<List<RespValue>, RespValue> merge) {
        return (replies, output) -> output.append(merge.apply(parseAll(replies)).encoded());
    }

    private static List<RespValue> parseAll(PartReplies replies) {
        return IntStream.range(0, replies.parts())
                .mapToObj(part -> parse(replies, part))
                .toList();
    }

    private static RespValue parse(PartReplies replies, int part) {
        try {
            return RespValue.parse(Memory.toArray(replies.address(part), replies.length(part)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a map's values by their names, in their order. */
    private static Map<RespValue, RespValue> fields(RespValue map) {
        List<RespValue> items = items(map);
        Map<RespValue, RespValue> fields = new LinkedHashMap<>();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            fields.put(items.get(i), items.get(i + 1));
        }
        return fields;
    }

    /** Returns a map of the same type, which is an array in RESP2. */
    private static RespValue withFields(RespValue map, Map<RespValue, RespValue> fields) {
        List<RespValue> items = new ArrayList<>();
        fields.forEach((name, value) -> items.addAll(List.of(name, value)));
        return RespValue.of(map.type(), items);
    }

    private static List<RespValue> items(RespValue value) {
        return decode(value, RespValue::items);
    }

    private static String text(RespValue value) {
        return decode(value, RespValue::text);
    }

    private static long number(RespValue value) {
        return decode(value, RespValue::integer);
    }

    private static <T> T decode(RespValue value, RespValue.Decoder<T> decoder) {
        try {
            return decoder.decode(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
