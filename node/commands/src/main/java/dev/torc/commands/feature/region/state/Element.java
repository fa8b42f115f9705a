package dev.torc.commands.feature.region.state;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * What was done last with a member of a set or sorted set, or with a field of a hash.
 *
 * @param stamp of the last command that set or removed it; {@link Stamp#NONE} if that was too long ago to matter
 * @param isThere false if the element was removed
 * @param score of a sorted set's member, or when a hash's field expires; else 0
 * @param value of a hash's field; else ""
 * @param count what regions have added since that command, or null. The field's value or the member's score is its
 *     total
 */
public record Element(
        long stamp,
        boolean isThere,
        double score,
        String value,
        @Nullable Count count) implements Comparable<Element> {
    public Element(long stamp, boolean isThere, double score, String value) {
        this(stamp, isThere, score, value, null);
    }

    public static Element removed(long stamp) {
        return new Element(stamp, false, 0, "");
    }

    /** Returns a hash's field to which regions have added. */
    public static Element field(long stamp, double expireAtMs, Count count) {
        return new Element(stamp, true, expireAtMs, Count.text(count.total()), count);
    }

    /** Returns a sorted set's member to whose score regions have added. */
    public static Element member(long stamp, Count count) {
        return new Element(stamp, true, count.total().doubleValue(), "", count);
    }

    /** Returns the stamp of the last command that changed it in any way. */
    public long newest() {
        return count == null ? stamp : Math.max(stamp, count.newest());
    }

    /** Whether a region has set, removed or added to it. */
    boolean isPartlyOf(int region) {
        return Stamp.region(stamp) == region || count != null && count.parts().containsKey(region);
    }

    /**
     * Returns this element, or a removed one if it is a counting field that has expired. A new count may then begin.
     * Every region finds the same stamp for it.
     */
    public Element current(long nowMs) {
        return isCountingField() && score < nowMs ? removed(Math.max(Stamp.of((long) score, 0), stamp + 1)) : this;
    }

    private boolean isCountingField() {
        return count != null && !value.isEmpty();
    }

    /**
     * Returns the count after an increment.
     *
     * @param found the number that the command found
     */
    public Count added(long incrementStamp, BigDecimal found, BigDecimal reply) {
        return (count == null ? Count.from(found) : count).added(Stamp.region(incrementStamp), incrementStamp, reply);
    }

    /** Joins what two regions know: the later setting wins, and the increments on the same one add up. */
    Element join(Element other) {
        if (hasSeen(other) || other.hasSeen(this)) {
            return count == null ? other : this;
        }
        if (stamp != other.stamp || count == null || other.count == null) {
            return Merge.max(this, other);
        }
        Count both = count.join(other.count);
        if (!isCountingField() || !other.isCountingField()) {
            return member(stamp, both);
        }
        int order = Long.compare(newest(), other.newest());
        return field(stamp, order == 0 ? Math.max(score, other.score) : order > 0 ? score : other.score, both);
    }

    /** Whether another element is an earlier total of this count. Regions of older versions tell those back. */
    private boolean hasSeen(Element other) {
        Part part = count == null ? null : count.parts().get(Stamp.region(other.stamp));
        return part != null && other.count == null && stamp < other.stamp && other.stamp <= part.stamp();
    }

    @Override
    public int compareTo(Element other) {
        int order = Long.compare(stamp, other.stamp);
        order = order != 0 ? order : Boolean.compare(count != null, other.count != null);
        order = order != 0 ? order : Boolean.compare(isThere, other.isThere);
        order = order != 0 ? order : Double.compare(score, other.score);
        return order != 0 ? order : value.compareTo(other.value);
    }
}
