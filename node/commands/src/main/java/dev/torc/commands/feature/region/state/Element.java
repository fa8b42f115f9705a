package dev.torc.commands.feature.region.state;

/**
 * What was done last with a member of a set or sorted set, or with a field of a hash.
 *
 * @param stamp of that command; {@link Stamp#NONE} if it was too long ago to matter
 * @param isThere false if the element was removed
 * @param score of a sorted set's member, or when a hash's field expires; else 0
 * @param value of a hash's field; else ""
 */
public record Element(long stamp, boolean isThere, double score, String value) implements Comparable<Element> {
    public static Element removed(long stamp) {
        return new Element(stamp, false, 0, "");
    }

    @Override
    public int compareTo(Element other) {
        int order = Long.compare(stamp, other.stamp);
        order = order != 0 ? order : Boolean.compare(isThere, other.isThere);
        order = order != 0 ? order : Double.compare(score, other.score);
        return order != 0 ? order : value.compareTo(other.value);
    }
}
