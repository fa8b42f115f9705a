package dev.torc.commands.feature.region;

import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Merge;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.Arrays;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Events for replicated keys whose new value cannot be sent, because it is too large or was lost. Other regions forget
 * their value, unless it is a later one. One per event loop; the key's partition is locked.
 *
 * <p>Of a value that is replaced as a whole, the stamps without the value say that. A collection keeps its stamp while
 * its elements change, so its event has a kind of its own: the byte {@value #KIND}, and then the state.
 */
final class OutdatedValues {
    private static final int KIND = 4;
    private static final int DB = RegionCommands.DB;

    private final LocalRegion regions;
    private final ReplicateMode mode;

    OutdatedValues(LocalRegion regions, ReplicateMode mode) {
        this.regions = regions;
        this.mode = mode;
    }

    /** Returns a short event for a key whose own is too large, or null if the key has no stamps. */
    byte @Nullable [] instead(Partition partition, Key key, long nowMs) {
        KeyState head = mode.stamps().read(partition, key, nowMs, Set.of());
        if (head == null) {
            return null;
        }
        return StampRecords.hasElements(head.type()) ? event(head) : new StateEvent(head, false).toEvent();
    }

    /** Returns the event for a collection that was lost with elements that this region has written; otherwise null. */
    byte @Nullable [] ifLost(Partition partition, Key key, long nowMs) {
        if (partition.find(DB, key, nowMs, Partition.Access.OBSERVE) != 0) {
            return null;
        }
        KeyState known = mode.stamps().read(partition, key, nowMs, null);
        boolean isLost = known != null
                && known.exists(nowMs)
                && known.elements().values().stream().anyMatch(this::isOwnAndLost);
        return isLost ? event(mode.read(partition, key, nowMs, null)) : null;
    }

    /** The stamps keep the number of an element that counts, so that one is not lost. */
    private boolean isOwnAndLost(Element element) {
        return element.isThere()
                && element.count() == null
                && Stamp.region(element.stamp()) == regions.config().number();
    }

    private static byte[] event(KeyState state) {
        byte[] inner = new StateEvent(state, false).toEvent();
        byte[] event = new byte[1 + inner.length];
        event[0] = KIND;
        System.arraycopy(inner, 0, event, 1, inner.length);
        return event;
    }

    static boolean isEvent(byte[] event) {
        return event.length > 0 && event[0] == KIND;
    }

    /** Returns the ordinary event within one for which {@link #isEvent} holds. */
    static byte[] inner(byte[] event) {
        return Arrays.copyOfRange(event, 1, event.length);
    }

    /** Merges the stamps of such an event, and forgets the value. Returns whether it was news. */
    boolean merge(Partition partition, Key key, StateEvent told, long nowMs) {
        if (Merge.compareBases(mode.read(partition, key, nowMs, Set.of()), told.state()) > 0) {
            return false;
        }
        boolean isNews = mode.merge(partition, key, told, nowMs);
        return partition.forget(DB, key) || isNews;
    }
}
