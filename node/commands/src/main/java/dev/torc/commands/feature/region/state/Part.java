package dev.torc.commands.feature.region.state;

import java.math.BigDecimal;

/**
 * What one region has added to a counter.
 *
 * @param stamp of the last increment
 * @param sum of all increments since the counter's value was set
 */
public record Part(long stamp, BigDecimal sum) implements Comparable<Part> {
    public Part {
        sum = sum.stripTrailingZeros();
    }

    @Override
    public int compareTo(Part other) {
        int byStamp = Long.compare(stamp, other.stamp);
        return byStamp != 0 ? byStamp : sum.compareTo(other.sum);
    }
}
