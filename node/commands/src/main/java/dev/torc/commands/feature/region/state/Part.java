package dev.torc.commands.feature.region.state;

/**
 * What one region has added to a counter.
 *
 * @param stamp of the last increment
 * @param sum of all increments since the counter's value was set
 */
public record Part(long stamp, long sum) implements Comparable<Part> {
    @Override
    public int compareTo(Part other) {
        int byStamp = Long.compare(stamp, other.stamp);
        return byStamp != 0 ? byStamp : Long.compare(sum, other.sum);
    }
}
