package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.data.collection.KeyPage;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.hashing.Homes;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The cursors of a CLUSTERSCAN in two passes, and its second pass. The first goes through the hash slots, and skips the
 * keys under placement rules. Those lie in all hash slots, so each shard that has some then walks its whole database. A
 * cursor names that shard by the index of its lowest home slot.
 *
 * <p>A key could fall between the passes if its rule changed. So a cursor has a digest of the rules, in the second pass
 * also of their owners, and within a slot or shard also of the process. If it differs, the whole scan starts again.
 */
final class RuledScan {
    /** Most keys that are walked are not under a rule, so a small COUNT would give almost only empty pages. */
    private static final int COUNT_MIN = 200;

    private final Call call;
    private final ClusterView view;
    private final int[] slots;
    private final IntPredicate isWanted;
    private final int rules;
    private final int layout;
    private final int countMin;

    /** @param isWanted tells the home slots whose keys are listed */
    RuledScan(Call call, ClusterView view, Homes homes, IntPredicate isWanted) {
        this.call = call;
        this.view = view;
        this.slots = homes.slotsOfRules(call.db());
        this.isWanted = isWanted;
        this.rules = homes.digest();
        this.countMin = homes.isWhole(call.db()) ? 1 : COUNT_MIN;
        int digest = rules;
        for (int slot : slots) {
            digest = 31 * digest + (view.owner(slot) instanceof ClusterView.Shard shard ? shard.id() : "").hashCode();
        }
        this.layout = digest;
    }

    /** Returns the first cursor of the second pass, or null if it has nothing to list. */
    @Nullable ClusterCursor start() {
        return startFrom(0);
    }

    private @Nullable ClusterCursor startFrom(int first) {
        for (int index = first; index < slots.length; index++) {
            if (isWanted.test(slots[index]) && isFirstOfShard(index)) {
                return cursor(index, slots[index], 0);
            }
        }
        return null;
    }

    private boolean isFirstOfShard(int index) {
        for (int earlier = 0; earlier < index; earlier++) {
            if (isWanted.test(slots[earlier]) && view.areTogether(slots[earlier], slots[index])) {
                return false;
            }
        }
        return true;
    }

    private ClusterCursor cursor(int index, int slot, long position) {
        boolean isFirstPass = index == ScanCursor.FIRST_PASS;
        boolean isAtStart = position == (isFirstPass ? KeyspaceWalks.cursorOfSlot(slot) : 0);
        String process = isAtStart ? "" : call.server().process().runId();
        int digest = Objects.hash(isFirstPass ? rules : layout, process) * 0x9E3779B9;
        return ClusterCursor.ofRules(ScanCursor.ruleMark(index, digest), slot, position);
    }

    /** Returns the first pass's cursor for a position of this process, or else for the start of the slot. */
    ClusterCursor inFirstPass(int slot, long position) {
        return cursor(
                ScanCursor.FIRST_PASS,
                slot,
                KeyspaceWalks.slotOfCursor(position) == slot
                        ? ScanCursor.roundedForRules(position)
                        : KeyspaceWalks.cursorOfSlot(slot));
    }

    /** Whether the scan can continue. A cursor that a proxy has sent to the wrong shard is judged at the right one. */
    boolean accepts(ClusterCursor cursor) {
        int index = cursor.ruleIndex();
        if (index != ScanCursor.FIRST_PASS && (index >= slots.length || slots[index] != cursor.slot())) {
            return index < slots.length;
        }
        return cursor.equals(cursor(index, cursor.slot(), cursor.position()));
    }

    /** Collects keys of the second pass, and returns the next cursor, or null at its end. */
    @Nullable ClusterCursor goOn(ClusterCursor cursor, KeyPage page, long count) {
        int index = cursor.ruleIndex();
        if (slots[index] != cursor.slot()) {
            return ClusterCursor.ofRules(cursor.ruleMark(), slots[index], cursor.position());
        }
        long position = fill(page, cursor.position(), Math.max(count, countMin), _ -> false);
        return position == 0
                ? startFrom(index + 1)
                : cursor(index, cursor.slot(), ScanCursor.roundedForRules(position));
    }

    /** Like {@link KeyPage#fill}, but walks so far that the rounded position advances, unless the page is full. */
    static long fill(KeyPage page, long from, long count, LongPredicate isBeyondRange) {
        long position = from;
        long before;
        do {
            before = position;
            position = page.fill(position, count, isBeyondRange);
        } while (position > before && ScanCursor.roundedForRules(position) <= from);
        return position;
    }
}
