package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.data.collection.KeyPage;
import dev.torc.commands.feature.hosting.ScanCursor;
import dev.torc.store.hashing.Homes;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The second pass of CLUSTERSCAN, over the keys under placement rules. They lie in all hash slots, so each shard with
 * such keys walks its whole database once. A cursor names the shard by the index of its lowest home slot.
 *
 * <p>A cursor also has a digest of the rules and their owners, and within a shard of its process. If that has changed,
 * the pass starts again, so a group that migrates to a shard that was already walked is not missed.
 */
final class RuledScan {
    /** Most keys that are walked are not under a rule, so a small COUNT would give almost only empty pages. */
    private static final int COUNT_MIN = 200;

    private final Call call;
    private final ClusterView view;
    private final int[] slots;
    private final IntPredicate isWanted;
    private final int layout;

    /** @param isWanted tells the home slots whose keys are listed */
    RuledScan(Call call, ClusterView view, Homes homes, IntPredicate isWanted) {
        this.call = call;
        this.view = view;
        this.slots = homes.slotsOfRules(call.db());
        this.isWanted = isWanted;
        int digest = homes.text().hashCode();
        for (int slot : slots) {
            digest = 31 * digest + (view.owner(slot) instanceof ClusterView.Shard shard ? shard.id() : "").hashCode();
        }
        this.layout = digest;
    }

    /** Returns the first cursor of the pass, or null if it has nothing to list. */
    @Nullable ClusterCursor start() {
        return startFrom(0);
    }

    private @Nullable ClusterCursor startFrom(int first) {
        for (int index = first; index < slots.length; index++) {
            if (isWanted.test(slots[index]) && isFirstOfShard(index)) {
                return ClusterCursor.ofRules(mark(index, ""), slots[index], 0);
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

    private int mark(int index, String process) {
        return ScanCursor.ruleMark(index, Objects.hash(layout, process) * 0x9E3779B9);
    }

    /** Collects keys, and returns the next cursor, or null at the end of the pass. */
    @Nullable ClusterCursor goOn(ClusterCursor cursor, KeyPage page, long count) {
        int index = ScanCursor.ruleIndex(cursor.ruleMark());
        String process = call.server().process().runId();
        long from = cursor.position();
        if (index >= slots.length
                || slots[index] != cursor.slot()
                || cursor.ruleMark() != mark(index, from == 0 ? "" : process)) {
            return start();
        }
        long position = from;
        do {
            position = page.fill(position, Math.max(count, COUNT_MIN), _ -> false);
        } while (position != 0 && ScanCursor.roundedForRules(position) <= from);
        return position == 0
                ? startFrom(index + 1)
                : ClusterCursor.ofRules(mark(index, process), cursor.slot(), ScanCursor.roundedForRules(position));
    }
}
