package dev.torc.load.traffic;

import dev.torc.terminal.Quantity;
import dev.torc.terminal.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Sizes of values in bytes: a list of sizes or ranges with weights, such as {@code 100}, {@code 32-512} or
 * {@code 64:70,1k-4k:25,100k:5}. All sizes of a range are equally likely.
 */
public final class ValueSizes {
    /** Largest value in bytes, which must fit in a connection's buffer. */
    private static final int MAX_SIZE = 512 << 20;

    private record Item(int least, int most, int weight) {}

    private final List<Item> items;
    private final int totalWeight;

    private ValueSizes(List<Item> items) {
        this.items = List.copyOf(items);
        totalWeight = items.stream().mapToInt(Item::weight).sum();
    }

    /** @throws UsageException with the text and the rule it breaks */
    public static ValueSizes parse(String text) {
        List<Item> items = new ArrayList<>();
        for (String item : text.split(",", -1)) {
            String[] sizeAndWeight = item.split(":", -1);
            String[] range = sizeAndWeight[0].split("-", -1);
            if (sizeAndWeight.length > 2 || range.length > 2) {
                throw wrong(text, item);
            }
            int least = size(text, range[0]);
            int most = range.length == 1 ? least : size(text, range[1]);
            if (most < least) {
                throw wrong(text, item);
            }
            items.add(new Item(least, most, sizeAndWeight.length == 1 ? 1 : weight(text, sizeAndWeight[1])));
        }
        return new ValueSizes(items);
    }

    /** Whether every value has the same size. */
    boolean fixed() {
        return items.stream().allMatch(item -> item.least == max() && item.most == max());
    }

    int max() {
        return items.stream().mapToInt(Item::most).max().orElse(0);
    }

    public int next(SplittableRandom random) {
        int left = items.size() == 1 ? 0 : random.nextInt(totalWeight);
        for (Item item : items) {
            left -= item.weight;
            if (left < 0) {
                return item.least == item.most ? item.least : random.nextInt(item.least, item.most + 1);
            }
        }
        throw new AssertionError("weights sum to " + totalWeight);
    }

    private static int size(String text, String part) {
        try {
            long bytes = Quantity.bytes(part);
            if (bytes >= 0 && bytes <= MAX_SIZE) {
                return (int) bytes;
            }
        } catch (IllegalArgumentException e) {
            // The check below also reports text that is no size.
        }
        throw wrong(text, part);
    }

    private static int weight(String text, String part) {
        int weight = Quantity.positive(part, 1_000_000);
        if (weight == 0) {
            throw new UsageException("value sizes '" + text + "': weight '" + part + "' (expected: 1 to 1000000)");
        }
        return weight;
    }

    private static UsageException wrong(String text, String part) {
        return new UsageException(
                "value sizes '" + text + "': '" + part + "' (expected: SIZE[-SIZE][:WEIGHT],…, each size 0 to 512m)");
    }
}
