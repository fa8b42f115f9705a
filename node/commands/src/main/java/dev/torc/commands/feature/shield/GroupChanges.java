package dev.torc.commands.feature.shield;

import dev.torc.protocol.text.Glob;
import dev.torc.settings.ShieldRule;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The recent changes of many keys at once: pattern invalidations and flushes. Thread-safe; readers take no lock. */
final class GroupChanges {
    private static final int COUNT_MAX = 256;

    /** @param pattern null if all keys of the slots have changed */
    record Group(int db, byte @Nullable [] pattern, int firstSlot, int lastSlot) {
        Group {
            pattern = pattern != null && pattern.length > ShieldRule.PATTERN_MAX ? new byte[] {'*'} : pattern;
        }

        boolean mayInclude(ActiveRule rule) {
            return pattern == null || rule.mayOverlap(pattern);
        }

        boolean includesSlot(int ofDb, long hash) {
            return ofDb == db && Hasher.slot(hash) >= firstSlot && Hasher.slot(hash) <= lastSlot;
        }

        private boolean isSame(Group other) {
            return db == other.db
                    && firstSlot == other.firstSlot
                    && lastSlot == other.lastSlot
                    && Arrays.equals(pattern, other.pattern);
        }
    }

    private record Change(Group group, long atMs) {}

    /** The newest change comes first. */
    private volatile Change[] changes = {};

    /**
     * Records a change. Each partition reports it. The oldest change beyond the limit counts for all keys of its rules.
     */
    synchronized void add(Group group, List<ActiveRule> rules, long nowMs) {
        Change[] before = changes;
        long latestMs = before.length == 0 ? 0 : before[0].atMs;
        if (latestMs >= nowMs && before[0].group.isSame(group)) {
            return;
        }
        List<Change> after = new ArrayList<>(List.of(before));
        after.removeIf(change -> change.group.isSame(group));
        after.addFirst(new Change(group, Math.max(latestMs, nowMs)));
        if (after.size() > COUNT_MAX) {
            Change oldest = after.removeLast();
            rules.stream().filter(oldest.group::mayInclude).forEach(rule -> rule.allChangedMs = oldest.atMs);
        }
        changes = after.toArray(Change[]::new);
    }

    /** Returns the time of a key's last change since {@code sinceMs}, or 0. */
    long lastMs(int db, Key key, long sinceMs, boolean countsFlushes) {
        for (Change change : changes) {
            if (change.atMs < sinceMs) {
                break;
            }
            byte[] pattern = change.group.pattern;
            if (change.group.includesSlot(db, key.hash())
                    && (pattern == null ? countsFlushes : Glob.matches(pattern, key.address(), key.length(), false))) {
                return change.atMs;
            }
        }
        return 0;
    }
}
