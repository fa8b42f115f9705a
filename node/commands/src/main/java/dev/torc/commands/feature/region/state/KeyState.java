package dev.torc.commands.feature.region.state;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a region knows of a key. Immutable. Strings are Latin-1 text, a character a byte.
 *
 * <p>Two kinds of values grow together: counters, whose regions each have a {@link Part}, and sets, sorted sets and
 * hashes, whose elements have stamps, and may count too. All others are replaced as a whole.
 *
 * @param base stamp of the last command that replaced or deleted the whole value; {@link Stamp#NONE} if there was none
 * @param type type of the value, as the store numbers them; {@link #DELETED} if there is none
 * @param value what that command stored, unless it has elements; null if this region does not have it, because it was
 *     evicted
 * @param extension tags and similar data of the entry
 * @param parts what regions have added to a counter, by their numbers
 * @param elements elements by name; a region need not know all
 */
public record KeyState(
        long base,
        int type,
        @Nullable String value,
        String extension,
        Expiry expiry,
        Map<Integer, Part> parts,
        Map<String, Element> elements) {
    /** Type of a key that does not exist. */
    public static final int DELETED = 0;

    /** A key that nobody has written. */
    public static final KeyState UNKNOWN = deleted(Stamp.NONE);

    public static KeyState deleted(long stamp) {
        return new KeyState(stamp, DELETED, null, "", new Expiry(stamp, Expiry.NEVER), Map.of(), Map.of());
    }

    /** Returns the state after a command has replaced the whole value. */
    public static KeyState stored(long stamp, int type, @Nullable String value, String extension, long expireAtMs) {
        return new KeyState(stamp, type, value, extension, new Expiry(stamp, expireAtMs), Map.of(), Map.of());
    }

    /** Returns the highest stamp of this state. */
    public long newest() {
        long newest = Math.max(base, expiry.stamp());
        for (Part part : parts.values()) {
            newest = Math.max(newest, part.stamp());
        }
        for (Element element : elements.values()) {
            newest = Math.max(newest, element.newest());
        }
        return newest;
    }

    /** Returns the stamp of the oldest write that shows in the value. Of a count, only each region's last is known. */
    public long oldestWrite() {
        if (elements.isEmpty()) {
            boolean hasStart = parts.isEmpty() || value == null || new BigDecimal(value).signum() != 0;
            return hasStart
                    ? base
                    : parts.values().stream().mapToLong(Part::stamp).min().orElseThrow();
        }
        return elements.values().stream()
                .filter(Element::isThere)
                .mapToLong(element -> Math.max(base, element.newest()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether anything of this state was written in a region. */
    public boolean isPartlyOf(int region) {
        return Stamp.region(base) == region
                || Stamp.region(expiry.stamp()) == region
                || parts.containsKey(region)
                || elements.values().stream().anyMatch(element -> element.isPartlyOf(region));
    }

    /** Whether the key exists. For a value that was evicted, this says what other regions see. */
    public boolean exists(long nowMs) {
        return type != DELETED
                && !expiry.isOver(nowMs)
                && (elements.isEmpty() || elements.values().stream().anyMatch(Element::isThere));
    }

    /** Returns a string's value with what was added to it, or null if it was evicted. */
    public @Nullable String text() {
        Count count = count();
        return count == null ? value : Count.text(count.total());
    }

    /** Returns a counter's value and parts, or null if nobody has added to this value. */
    public @Nullable Count count() {
        return parts.isEmpty() || value == null ? null : new Count(new BigDecimal(value), parts);
    }

    /**
     * Returns this state as it is without the stamps of elements that are lower than a stamp. Regions forget those.
     * Elements that were removed so long ago are unknown. Elements that count keep their stamps.
     */
    public KeyState since(long before) {
        if (elements.values().stream().noneMatch(element -> isOld(element, before) && element.stamp() != Stamp.NONE)) {
            return this;
        }
        Map<String, Element> next = new HashMap<>();
        elements.forEach((name, element) -> {
            if (!isOld(element, before)) {
                next.put(name, element);
            } else if (element.isThere()) {
                next.put(name, new Element(Stamp.NONE, true, element.score(), element.value()));
            }
        });
        return new KeyState(base, type, value, extension, expiry, parts, Map.copyOf(next));
    }

    private static boolean isOld(Element element, long before) {
        return element.stamp() < before && element.count() == null;
    }

    /** Returns this state as if no element were known. */
    public KeyState withoutElements() {
        return new KeyState(base, type, value, extension, expiry, parts, Map.of());
    }

    // ---- what commands do

    /**
     * Returns this state, or that of a deleted key if it has expired. A new value may then begin. Every region finds
     * the same stamp for it. The stamp follows from the expiry time, so the regions' first increments of an expired
     * counter add up.
     */
    public KeyState current(long nowMs) {
        return expiry.isOver(nowMs) ? deleted(Math.max(Stamp.of(expiry.atMs(), 0), base + 1)) : this;
    }

    /** Returns the state after the value has replaced itself. */
    public KeyState withBase(long stamp) {
        return new KeyState(stamp, type, value, extension, expiry, parts, elements);
    }

    /** Returns the state after the key got another expiry time. */
    public KeyState expiring(long stamp, long atMs) {
        return new KeyState(base, type, value, extension, new Expiry(stamp, atMs), parts, elements);
    }

    /**
     * Returns the state after a region has added to a counter.
     *
     * @param found the number that the command found
     */
    public KeyState added(int toType, int region, long stamp, BigDecimal found, BigDecimal reply) {
        Count next = Objects.requireNonNullElse(count(), Count.from(found)).added(region, stamp, reply);
        return new KeyState(base, toType, Count.text(next.start()), extension, expiry, next.parts(), elements);
    }

    /** Returns the state after elements of a collection have changed, which a missing key begins. */
    public KeyState changed(int toType, Map<String, Element> changes) {
        Map<String, Element> next = new HashMap<>(elements);
        next.putAll(changes);
        return new KeyState(base, toType, value, extension, expiry, parts, Map.copyOf(next));
    }
}
