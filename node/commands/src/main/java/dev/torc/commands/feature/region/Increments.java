package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.region.state.Count;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Prepares commands that add to a number of a key in replicate mode. If this region has evicted the number, it comes
 * back from its stamps first, so the command replies what other regions will have. One per event loop; the key's
 * partition is locked.
 */
final class Increments {
    /**
     * What a command is about to add to.
     *
     * @param element the name of a field or member; null for a string
     */
    record Found(@Nullable String element, BigDecimal number) {}

    private final LocalRegion regions;
    private final ReplicateMode mode;

    Increments(LocalRegion regions, ReplicateMode mode) {
        this.regions = regions;
        this.mode = mode;
    }

    /** Returns null if the command is no increment, or its number is not known. What it writes then replaces. */
    @Nullable Found prepare(Call call) {
        if (!adds(call)
                || call.db() != RegionCommands.DB
                || !regions.config().isReplicated(call.address(1), call.length(1))) {
            return null;
        }
        Key key = call.key(1);
        Partition partition = call.partition(key);
        String element = element(call);
        long record = mode.values().find(partition, key, call.nowMs());
        if (record != 0 && Record.plainType(record) != type(call)) {
            return null;
        }
        boolean isHere = element == null ? record != 0 : mode.values().has(partition, record, element);
        BigDecimal number = isHere ? number(partition, record, element) : restore(call, record, element);
        return number == null ? null : new Found(element, number);
    }

    private static boolean adds(Call call) {
        if (!call.spec().has(Trait.ADDS_BY_OPTION)) {
            return call.spec().has(Trait.ADDS);
        }
        int i = 2;
        while (i < call.count() - 1 && isCondition(call, i)) {
            i++;
        }
        return call.is(i, "incr");
    }

    private static boolean isCondition(Call call, int i) {
        return call.is(i, "nx") || call.is(i, "xx") || call.is(i, "gt") || call.is(i, "lt") || call.is(i, "ch");
    }

    /** Returns the name of the field or member to which a command adds, or null if it adds to a string. */
    private static @Nullable String element(Call call) {
        return switch (call.spec().group()) {
            case "hash" -> NativeText.latin1(call.bytes(2));
            case "sorted-set" -> NativeText.latin1(call.bytes(call.count() - 1));
            default -> null;
        };
    }

    private static int type(Call call) {
        return switch (call.spec().group()) {
            case "hash" -> Record.HASH;
            case "sorted-set" -> Record.SORTED_SET;
            default -> Record.STRING;
        };
    }

    /** Returns the number of a string, field or member, or null if it is missing or none. */
    @Nullable BigDecimal number(Partition partition, long record, @Nullable String element) {
        if (record == 0) {
            return null;
        }
        if (element == null) {
            return mode.values().number(partition, record);
        }
        Element there =
                mode.values().elements(partition, record, Set.of(element)).get(element);
        if (there == null) {
            return null;
        }
        return Record.plainType(record) == Record.HASH ? Count.number(there.value()) : Count.number(there.score());
    }

    /** Returns the number that a missing string, field or member has in other regions, or null if that is not known. */
    private @Nullable BigDecimal restore(Call call, long record, @Nullable String element) {
        Key key = call.key(1);
        Partition partition = call.partition(key);
        Set<String> names = element == null ? Set.of() : Set.of(element);
        KeyState known = mode.stamps().current(partition, key, record, names, call.nowMs());
        if (known == null || known.type() == KeyState.DELETED) {
            return BigDecimal.ZERO;
        }
        if (known.type() != type(call)) {
            return null;
        }
        return element == null
                ? restoreString(partition, key, known, call.nowMs())
                : restoreElement(partition, key, known, element, call.nowMs());
    }

    private @Nullable BigDecimal restoreString(Partition partition, Key key, KeyState known, long nowMs) {
        String text = known.text();
        if (text == null) {
            return null;
        }
        partition.follow(() ->
                mode.values().storeText(partition, key, text, "", known.expiry().atMs(), nowMs));
        return Count.number(text);
    }

    private @Nullable BigDecimal restoreElement(Partition partition, Key key, KeyState known, String name, long nowMs) {
        Element element =
                known.elements().getOrDefault(name, Element.removed(Stamp.NONE)).current(nowMs);
        if (!element.isThere()) {
            return BigDecimal.ZERO;
        }
        if (element.count() == null) {
            return null;
        }
        partition.follow(() -> mode.putElements(partition, key, known, Map.of(name, element), nowMs));
        return number(partition, mode.values().find(partition, key, nowMs), name);
    }
}
