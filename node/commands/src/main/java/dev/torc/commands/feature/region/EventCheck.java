package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.Expiry;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Part;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Extension;
import dev.torc.store.Record;
import dev.torc.store.TagHistory;
import dev.torc.store.types.ValueType;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks each number of another region's state, before it can become this server's. One per event loop. */
final class EventCheck {
    private final NativeText bytes = new NativeText();
    private final Extension extension = new Extension();

    /** Returns what is wrong with a state, or null. */
    @Nullable String fault(KeyState state, long nowMs) {
        long address = state.extension().isEmpty() ? 0 : bytes.of(state.extension());
        if (!isPossible(state) || address != 0 && !Extension.isWellFormed(address, bytes.length())) {
            return RegionErrors.BAD_EVENT;
        }
        if (RegionClock.isTooFarAhead(state.newest(), nowMs)) {
            return inFuture("stamp", Stamp.ms(state.newest()) - nowMs);
        }
        long number = extension.read(address).tagCount() == 0 ? 0 : TagHistory.numberOf(address);
        return RegionClock.isNumberTooFarAhead(number, nowMs)
                ? inFuture("number of an invalidation", TagHistory.timeMs(number) - nowMs)
                : null;
    }

    private static String inFuture(String what, long aheadMs) {
        return what + " that is " + aheadMs + " ms in the future (expected: at most " + RegionClock.MOST_AHEAD_MS
                + "; check the clocks of both regions)";
    }

    private static boolean isPossible(KeyState state) {
        return isPossibleType(state.type())
                && state.base() >= 0
                && state.expiry().stamp() >= 0
                && state.expiry().atMs() >= Expiry.NEVER
                && arePossible(state.parts())
                && state.elements().values().stream().allMatch(EventCheck::isPossible);
    }

    /** A state has the type of a plain hash even if its fields expire. */
    private static boolean isPossibleType(int type) {
        return type == KeyState.DELETED || ValueType.exists(type) && type != Record.EXPIRING_HASH;
    }

    private static boolean isPossible(Element element) {
        return element.stamp() >= 0
                && !Double.isNaN(element.score())
                && (element.count() == null || arePossible(element.count().parts()));
    }

    /** No region has the number 0. With it, a count could have more parts than their one byte can tell. */
    private static boolean arePossible(Map<Integer, Part> parts) {
        return !parts.containsKey(0) && parts.values().stream().allMatch(part -> part.stamp() >= 0);
    }
}
