package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.Expiry;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Merge;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keys whose values are the same in all regions. Reads and writes their {@link KeyState}, which is the value in
 * database 0 and its {@link StampRecords stamps}. One per event loop; the key's partition is locked.
 */
final class ReplicateMode {
    /** Collections up to this size are told as a whole whenever they change. */
    static final int WHOLE_BYTES = 1 << 20;

    /** Larger values stay in their region: relays could not send them. */
    static final int VALUE_BYTES_MAX = 12 << 20;

    private final LocalRegion regions;
    private final StampRecords stamps;
    private final ReplicatedValues values;

    ReplicateMode(LocalRegion regions, Keyspace keyspace) {
        this.regions = regions;
        this.stamps = new StampRecords(keyspace);
        this.values = new ReplicatedValues(keyspace);
    }

    StampRecords stamps() {
        return stamps;
    }

    ReplicatedValues values() {
        return values;
    }

    /** Returns the lowest stamp that an element keeps. */
    long oldestKept(long nowMs) {
        return Stamp.of(nowMs - regions.keptMs(), 0);
    }

    // ---- reading

    /**
     * Returns what this region knows of a key.
     *
     * @param only names of the elements to read; null for all
     */
    KeyState read(Partition partition, Key key, long nowMs, @Nullable Set<String> only) {
        KeyState known = stamps.read(partition, key, nowMs, only);
        long record = values.find(partition, key, nowMs);
        if (record == 0) {
            return known == null
                    ? KeyState.UNKNOWN
                    : withoutValue(known, stamps.hasLostTaggedValue(partition, key, 0, nowMs));
        }
        int type = Record.plainType(record);
        String extension = values.extension(record);
        long expireAtMs = Record.expireAtMs(record, Record.layout(record));
        if (known == null || known.type() != type) {
            long base = known == null ? Stamp.NONE : known.base();
            known = KeyState.stored(base, type, null, "", expireAtMs);
        }
        if (StampRecords.hasElements(type)) {
            Map<String, Element> elements = withStamps(values.elements(partition, record, only), known.elements());
            return new KeyState(known.base(), type, null, extension, known.expiry(), Map.of(), elements);
        }
        String value = known.parts().isEmpty() ? values.text(partition, record) : known.value();
        return new KeyState(known.base(), type, value, extension, known.expiry(), known.parts(), Map.of());
    }

    /** Leaves out elements that were evicted with the value, and counts that may have been invalidated. */
    private static KeyState withoutValue(KeyState known, boolean hadTags) {
        if (hadTags) {
            Map<String, Element> removed = new HashMap<>(known.elements());
            removed.values().removeIf(Element::isThere);
            return new KeyState(known.base(), known.type(), null, "", known.expiry(), Map.of(), Map.copyOf(removed));
        }
        Map<String, Element> kept = withStamps(Map.of(), known.elements());
        return new KeyState(known.base(), known.type(), known.value(), "", known.expiry(), known.parts(), kept);
    }

    private static Map<String, Element> withStamps(Map<String, Element> there, Map<String, Element> stamped) {
        Map<String, Element> elements = new HashMap<>(there);
        stamped.forEach((name, stamp) -> {
            Element value = there.get(name);
            if (value != null) {
                elements.put(name, new Element(stamp.stamp(), true, value.score(), value.value(), stamp.count()));
            } else if (!stamp.isThere() || stamp.count() != null) {
                elements.put(name, stamp);
            }
        });
        return Map.copyOf(elements);
    }

    // ---- merging

    /** Applies another region's state. Returns whether it was news. */
    boolean merge(Partition partition, Key key, StateEvent told, long nowMs) {
        KeyState event = told.state().since(oldestKept(nowMs));
        if (told.isPart()) {
            KeyState head = read(partition, key, nowMs, Set.of());
            int order = Merge.compareBases(head, event);
            if (order >= 0 && values.find(partition, key, nowMs) == 0) {
                return false;
            }
            // Without the other elements, this region can only forget what it has.
            event = order >= 0 ? event : event.withoutElements();
        }
        KeyState current = withoutOvertaken(partition, key, event, nowMs);
        boolean staysMissing = !current.equals(event) && values.find(partition, key, nowMs) == 0;
        boolean isNews = merge(partition, key, current, nowMs);
        if (staysMissing) {
            partition.forget(RegionCommands.DB, key); // the other elements are only a part of the value
        }
        return isNews;
    }

    /** Returns an event without the fields and scores of which this region has had a later one, and has evicted it. */
    private KeyState withoutOvertaken(Partition partition, Key key, KeyState event, long nowMs) {
        boolean hasValues = event.type() == Record.HASH || event.type() == Record.SORTED_SET;
        KeyState stamped =
                hasValues ? stamps.read(partition, key, nowMs, event.elements().keySet()) : null;
        if (stamped == null || Merge.compareBases(stamped, event) != 0) {
            return event;
        }
        long record = values.find(partition, key, nowMs);
        Map<String, Element> elements = new HashMap<>(event.elements());
        elements.entrySet()
                .removeIf(told -> stamped.elements().get(told.getKey()) instanceof Element own
                        && own.isThere()
                        && own.count() == null
                        && own.stamp() > told.getValue().stamp()
                        && !values.has(partition, record, told.getKey()));
        return event.withoutElements().changed(event.type(), elements);
    }

    private boolean merge(Partition partition, Key key, KeyState event, long nowMs) {
        KeyState known = read(partition, key, nowMs, event.elements().keySet()).since(oldestKept(nowMs));
        Map<String, Element> redone =
                Merge.toRedo(known, event, regions.config().number());
        KeyState joined = Merge.of(known, event);
        KeyState untraced = redone.isEmpty() ? joined : joined.changed(joined.type(), redone);
        KeyState dropped = event.base() > known.base() && StampRecords.hasElements(known.type())
                ? Objects.requireNonNullElse(stamps.read(partition, key, nowMs, null), known)
                : event;
        KeyState merged = Merge.withTraces(untraced, dropped);
        boolean isNews = !merged.equals(known) && !isGoneHere(known, event);
        if (isNews) {
            partition.follow(() -> write(partition, key, known, merged, nowMs));
        }
        // A region that goes on with a replaced value may have lost that write, and nobody else would tell it again.
        boolean isAstray = event.base() < known.base() && event.newest() > known.base();
        if (isAstray || isNews && !merged.equals(joined)) {
            regions.writes.ofThread().ignoring(() -> partition.declareChange(RegionCommands.DB, key, nowMs));
        }
        return isNews;
    }

    /**
     * Whether an event only brings back a value that this region has had, and has evicted, flushed or invalidated by a
     * tag since then. Such a value stays away, or a late or repeated event could undo INVALIDATE TAG and FLUSHALL.
     */
    private static boolean isGoneHere(KeyState known, KeyState event) {
        return known.base() != Stamp.NONE
                && Merge.compareBases(known, event) == 0
                && !StampRecords.hasElements(known.type())
                && known.value() == null
                && event.parts().isEmpty()
                && event.expiry().compareTo(known.expiry()) <= 0;
    }

    private void write(Partition partition, Key key, KeyState known, KeyState merged, long nowMs) {
        boolean isSameLife = Merge.compareBases(known, merged) == 0;
        boolean hasElements = StampRecords.hasElements(merged.type());
        boolean isOver = merged.type() == KeyState.DELETED || merged.expiry().isOver(nowMs);
        boolean hasSurvived = isSameLife && values.find(partition, key, nowMs) != 0;
        boolean isHere = !isOver
                && (hasSurvived || !mayBeInvalidated(key, merged, nowMs))
                && (isSameLife && hasElements
                        ? changeElements(partition, key, known, merged, nowMs)
                        : hasElements
                                ? values.storeElements(partition, key, merged, nowMs)
                                : storeText(partition, key, isSameLife ? known : null, merged, nowMs));
        if (!isHere) {
            partition.delete(RegionCommands.DB, key);
            partition.outdate(RegionCommands.DB, key);
        }
        long forgetAtMs = forgetAtMs(partition, key, merged, nowMs);
        if (isSameLife && hasElements) {
            stamps.change(partition, key, merged, forgetAtMs, nowMs);
        } else {
            stamps.write(partition, key, merged, forgetAtMs, nowMs);
        }
    }

    /** Counts the value if it returns true. */
    private boolean mayBeInvalidated(Key key, KeyState state, long nowMs) {
        if (regions.thirds.isInDoubt(Hasher.slot(key.hash()), state.base(), values.tagged(state))) {
            regions.figures().inDoubt.increment();
            return true;
        }
        return values.mayBeInvalidated(state, nowMs);
    }

    /**
     * Stores a value without elements.
     *
     * @param known what this region has of the same value; null if that is another one
     * @return false if the other region does not have it any more either
     */
    private boolean storeText(Partition partition, Key key, @Nullable KeyState known, KeyState merged, long nowMs) {
        String text = merged.text();
        if (text == null) {
            return false;
        }
        boolean isSame = known != null
                && values.find(partition, key, nowMs) != 0
                && text.equals(known.text())
                && merged.extension().equals(known.extension());
        if (isSame) {
            expire(partition, key, merged.expiry().atMs(), nowMs);
        } else if (merged.type() == Record.STRING) {
            values.storeText(
                    partition, key, text, merged.extension(), merged.expiry().atMs(), nowMs);
        } else {
            values.storePayload(
                    partition, key, text, merged.extension(), merged.expiry().atMs(), nowMs);
        }
        return true;
    }

    /** Changes the elements that differ. Both states have only those that the other region has told. */
    private boolean changeElements(Partition partition, Key key, KeyState known, KeyState merged, long nowMs) {
        long record = values.find(partition, key, nowMs);
        Map<String, Element> changes = new HashMap<>();
        merged.elements().forEach((name, element) -> {
            // The stamps know an element that counts even if it was evicted.
            boolean isEvicted = element.count() != null && !values.has(partition, record, name);
            if (isEvicted || !element.equals(known.elements().get(name))) {
                changes.put(name, element);
            }
        });
        // A change in place keeps the tags that this region has, and an evicted collection has none.
        return merged.extension().equals(known.extension())
                ? putElements(partition, key, merged, changes, nowMs)
                : storeAnew(partition, key, merged, changes, nowMs);
    }

    /** Changes some elements of a collection, and gives it the state's expiry time. Returns whether it exists. */
    boolean putElements(Partition partition, Key key, KeyState state, Map<String, Element> changes, long nowMs) {
        if (!values.changeElements(partition, key, values.find(partition, key, nowMs), state.type(), changes, nowMs)) {
            return storeAnew(partition, key, state, changes, nowMs);
        }
        expire(partition, key, state.expiry().atMs(), nowMs);
        return values.find(partition, key, nowMs) != 0;
    }

    private boolean storeAnew(Partition partition, Key key, KeyState state, Map<String, Element> changes, long nowMs) {
        Map<String, Element> all =
                new HashMap<>(read(partition, key, nowMs, null).elements());
        all.putAll(changes);
        return values.storeElements(partition, key, state.changed(state.type(), all), nowMs);
    }

    private void expire(Partition partition, Key key, long expireAtMs, long nowMs) {
        long record = values.find(partition, key, nowMs);
        if (record != 0 && Record.expireAtMs(record, Record.layout(record)) != expireAtMs) {
            partition.setExpiry(RegionCommands.DB, key, record, expireAtMs);
        }
    }

    /**
     * Forgets a tagged value that may be out of date. It comes back if another region sends it again, whoever has
     * written it, but no older one does.
     */
    void forget(Partition partition, Key key, long nowMs) {
        KeyState known = read(partition, key, nowMs, Set.of());
        partition.forget(RegionCommands.DB, key);
        if (known.base() != Stamp.NONE && !StampRecords.hasElements(known.type())) {
            KeyState before = justBefore(known);
            partition.follow(() -> stamps.write(partition, key, before, nowMs + regions.keptMs(), nowMs));
        }
    }

    /** Returns the state that replaces all older values than this one. The value itself wins over it by its type. */
    private static KeyState justBefore(KeyState state) {
        return KeyState.stored(state.base(), KeyState.DELETED, null, state.extension(), Expiry.NEVER);
    }

    /** Ends a tagged value in all regions. Its stamps become those on which a write would build after its tag's end. */
    void end(Partition partition, Key key, long base, long nowMs) {
        regions.writes.ofThread().ignoring(() -> partition.delete(RegionCommands.DB, key));
        stamps.write(partition, key, KeyState.deleted(base + 1), nowMs + regions.keptMs(), nowMs);
    }

    /** Returns when a key's stamps may be forgotten: some time after the key is gone. */
    long forgetAtMs(Partition partition, Key key, KeyState state, long nowMs) {
        boolean isHere = values.find(partition, key, nowMs) != 0;
        long atMs = state.expiry().atMs();
        if (isHere && (atMs == Expiry.NEVER || atMs > Long.MAX_VALUE - regions.keptMs())) {
            return Record.NEVER;
        }
        return (isHere ? atMs : nowMs) + regions.keptMs();
    }

    /**
     * Returns what others should get, or null if there is nothing to tell.
     *
     * @param wholeMax bytes of a collection up to which all elements are told; of a larger one, only those that have
     *     changed lately
     */
    @Nullable StateEvent toTell(Partition partition, Key key, long nowMs, int wholeMax) {
        long record = values.find(partition, key, nowMs);
        long bytes = record == 0 ? 0 : partition.memory().plainBytes(record);
        boolean hasElements = record != 0 && StampRecords.hasElements(Record.plainType(record));
        if (hasElements && bytes > wholeMax) {
            return partToTell(partition, key, record, nowMs);
        }
        if (bytes > VALUE_BYTES_MAX) {
            // Others forget what they have, since it is older.
            KeyState known = stamps.read(partition, key, nowMs, Set.of());
            regions.figures().tooLarge.increment();
            return known == null ? null : new StateEvent(known, false);
        }
        KeyState state = read(partition, key, nowMs, null);
        boolean isHere = !state.exists(nowMs)
                || state.value() != null
                || StampRecords.hasElements(state.type()) && !state.elements().isEmpty();
        // Of an evicted collection, only the elements that count are left.
        boolean isPart = record == 0 && StampRecords.hasElements(state.type()) && state.exists(nowMs);
        return isHere ? new StateEvent(hasElements ? withLost(partition, key, state, nowMs) : state, isPart) : null;
    }

    /**
     * Returns what a region should get that may have missed any change of a key, or null. If the value is gone here,
     * the event ends the older values and elements. It leaves this one to the regions that have it.
     */
    @Nullable StateEvent toResend(Partition partition, Key key, long nowMs) {
        StateEvent told = toTell(partition, key, nowMs, VALUE_BYTES_MAX);
        if (values.find(partition, key, nowMs) != 0) {
            return told;
        }
        KeyState known = read(partition, key, nowMs, null);
        if (!StampRecords.hasElements(known.type())) {
            return told != null ? told : new StateEvent(justBefore(known), false);
        }
        KeyState state = withLost(partition, key, known, nowMs);
        return told != null && state.equals(known) ? told : new StateEvent(state, true);
    }

    /**
     * Adds the elements that this region has written and then evicted, perhaps before it told them. A set's member is
     * its name. Any other is told as removed with its own stamp: that ends an older one, but not the element itself.
     */
    private KeyState withLost(Partition partition, Key key, KeyState state, long nowMs) {
        KeyState stamped = stamps.read(partition, key, nowMs, null);
        if (stamped == null || stamped.type() != state.type()) {
            return state;
        }
        Map<String, Element> lost = new HashMap<>();
        stamped.elements().forEach((name, element) -> {
            if (!state.elements().containsKey(name)
                    && element.stamp() >= oldestKept(nowMs)
                    && Stamp.region(element.stamp()) == regions.config().number()) {
                lost.put(name, new Element(element.stamp(), state.type() == Record.SET, 0, ""));
            }
        });
        return lost.isEmpty() ? state : state.changed(state.type(), lost);
    }

    /**
     * Returns the stamps of a value that this region has stored and lost since, or null if the value was another
     * region's. Regions that still have an older value forget it.
     */
    @Nullable StateEvent lostToTell(Partition partition, Key key, long nowMs) {
        KeyState state = read(partition, key, nowMs, Set.of());
        return Stamp.region(state.base()) == regions.config().number() ? new StateEvent(state, false) : null;
    }

    private @Nullable StateEvent partToTell(Partition partition, Key key, long record, long nowMs) {
        KeyState stamped = stamps.read(partition, key, nowMs, null);
        if (stamped == null) {
            return null;
        }
        Set<String> late = new HashSet<>(stamped.elements().keySet());
        late.removeIf(name ->
                stamped.elements().get(name) instanceof Element element && element.newest() < oldestKept(nowMs));
        KeyState state = read(partition, key, nowMs, late);
        long there = state.elements().values().stream().filter(Element::isThere).count();
        return new StateEvent(withLost(partition, key, state, nowMs), there < values.count(partition, record));
    }
}
