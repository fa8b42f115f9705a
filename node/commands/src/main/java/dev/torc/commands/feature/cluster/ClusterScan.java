package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.data.collection.KeyPage;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Glob;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.Record;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.types.ValueType;
import java.util.Locale;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * CLUSTERSCAN: one iteration over the keys of all nodes, slot after slot. A key that exists all the time is replied at
 * least once, also while slots move and primaries change.
 *
 * <p>Each process orders the keys of a slot by its own secret seed. So a cursor that another process has made begins
 * its slot again. All keys of a whole database count as keys of its home slot.
 *
 * <p>With several shards, the keys under other placement rules are left for a {@link RuledScan} at the end. With one
 * shard they come in their hash slots, as in the SCAN of a session, with which the cursors are interchangeable.
 */
final class ClusterScan {
    private static final int PROCESS_DIGITS = 8;

    private final Call call;
    private final Homes homes;

    /** The home slot of the whole database, or {@link Homes#NO_SLOT}. */
    private final int wholeHome;

    /** Whether keys under rules are left for a {@link RuledScan}. */
    private boolean hasTwoPasses;

    private @Nullable IntPredicate ruledSlots;

    private long count = 10;
    private @Nullable String type;

    /** The argument with the pattern, or 0. */
    private int pattern;

    /** The option SLOT, or -1. */
    private int onlySlot = -1;

    /** The slots whose keys this call replies. */
    private int first;

    private int last;

    private ClusterScan(Call call) {
        this.call = call;
        this.homes = call.keyspace().homes();
        this.wholeHome = homes.ofWhole(call.db());
    }

    static void scan(Call call, ClusterView view) {
        ClusterScan scan = new ClusterScan(call);
        for (int i = 2; i < call.count(); i += 2) {
            scan.readOption(i, i + 1);
        }
        boolean begins = call.is(1, "0");
        ClusterCursor cursor = begins ? null : ClusterCursor.parse(call.text(1));
        if (!begins && cursor == null) {
            call.reply().error(ClusterErrors.BAD_CURSOR);
        } else if (cursor != null && scan.onlySlot >= 0 && cursor.slot() != scan.onlySlot) {
            call.reply().error(ClusterErrors.CURSOR_OF_OTHER_SLOT);
        } else {
            KeyPage page = new KeyPage(call, scan.type, scan::isShown);
            ClusterCursor next = scan.next(cursor, view, page);
            page.reply(next == null ? "0" : next.text());
        }
    }

    private void readOption(int name, int value) {
        if (value == call.count()) {
            throw new CommandException(Errors.SYNTAX);
        }
        if (call.is(name, "match")) {
            pattern = Glob.matchesEverything(call.address(value), call.length(value)) ? 0 : value;
        } else if (call.is(name, "type")) {
            type = call.text(value).toLowerCase(Locale.ROOT);
            if (ValueType.named(type) == null) {
                throw new CommandException("ERR unknown type name '" + call.text(value) + "'");
            }
        } else if (call.is(name, "count")) {
            count = Options.requireAtLeast(call, value, 1, Errors.SYNTAX);
        } else if (call.is(name, "slot")) {
            if (onlySlot >= 0) {
                throw new CommandException(ClusterErrors.SLOT_TWICE);
            }
            onlySlot = SlotKeys.requireSlot(call, value);
        } else {
            throw new CommandException(Errors.SYNTAX);
        }
    }

    /**
     * Collects keys, and returns the next cursor; null when the iteration is complete.
     *
     * @param cursor null at the iteration's start
     */
    private @Nullable ClusterCursor next(@Nullable ClusterCursor cursor, ClusterView view, KeyPage page) {
        hasTwoPasses = hasSomeRules() && (view.shards().size() > 1 || onlySlot >= 0);
        boolean isInSecondPass = cursor != null && cursor.isOfRules();
        if (!hasTwoPasses) {
            boolean restarts = isInSecondPass || cursor != null && !canResumeWithRules(cursor);
            return goOn(restarts ? null : cursor, view, page);
        }
        IntPredicate isWanted = slot -> onlySlot < 0 || slot == onlySlot;
        RuledScan ruled = new RuledScan(call, view, homes, isWanted);
        if (cursor == null || !isInSecondPass) {
            return goOn(cursor, view, page) instanceof ClusterCursor next ? next : ruled.start();
        }
        ruledSlots = isWanted.and(view::has);
        ClusterCursor next = ruled.goOn(cursor, page, count);
        return hasChanged(view, cursor.slot(), page) ? cursor : next;
    }

    private boolean hasSomeRules() {
        return wholeHome == Homes.NO_SLOT && homes.hasRules(call.db());
    }

    /** Returns false for a cursor that may have skipped keys, because it was made for another placement. */
    private boolean canResumeWithRules(ClusterCursor cursor) {
        if (hasSomeRules()) {
            return cursor.isOf(process()) || cursor.slot() == 0 && cursor.position() == 0;
        }
        return wholeHome == Homes.NO_SLOT || cursor.slot() == wholeHome;
    }

    /** Discards a page if a slot may have left while it was walked, and its keys with it. */
    private boolean hasChanged(ClusterView view, int slot, KeyPage page) {
        ClusterView now = Objects.requireNonNull(call.server().cluster()).view();
        if (now.epoch() == view.epoch() && view.has(slot)) {
            return false;
        }
        page.clear();
        return true;
    }

    /** Names this process in cursors. A scan in two passes has another name, so that one pass does not resume it. */
    private String process() {
        int from = hasTwoPasses ? PROCESS_DIGITS : 0;
        return call.server().process().runId().substring(from, from + PROCESS_DIGITS);
    }

    /** Like {@link #next}, for the pass through the hash slots. */
    private @Nullable ClusterCursor goOn(@Nullable ClusterCursor cursor, ClusterView view, KeyPage page) {
        boolean patternNamesSlot = pattern != 0 && !homes.hasRules(call.db());
        int ofPattern = patternNamesSlot ? slotOfPattern(call.text(pattern)) : wholeHome;
        int lowest = Math.max(0, Math.max(onlySlot, ofPattern));
        int highest = Math.min(onlySlot < 0 ? Slots.COUNT - 1 : onlySlot, ofPattern < 0 ? Slots.COUNT - 1 : ofPattern);
        if (lowest > highest || cursor != null && cursor.slot() > highest) {
            return null;
        }
        if (cursor == null || cursor.slot() < lowest) {
            return ClusterCursor.startOf(lowest);
        }
        first = cursor.slot();
        last = first;
        while (last < highest && view.has(last + 1)) {
            last++;
        }
        ClusterCursor next = walk(cursor, page);
        if (hasChanged(view, first, page)) {
            return cursor;
        }
        return next != null || last == highest ? next : ClusterCursor.startOf(last + 1);
    }

    /** Returns the slot of all keys that match a pattern, or -1 if they may have any. */
    private static int slotOfPattern(String pattern) {
        int literal = 0;
        while (literal < pattern.length() && "*?[\\".indexOf(pattern.charAt(literal)) < 0) {
            literal++;
        }
        String head = pattern.substring(0, literal);
        int open = head.indexOf('{');
        boolean hasTag = open >= 0 && head.indexOf('}', open) > open + 1;
        return hasTag || literal == pattern.length() ? Slots.ofLatin1(head) : -1;
    }

    /** Walks on from a cursor. Returns the next one, or null at the end of slot {@link #last}. */
    private @Nullable ClusterCursor walk(ClusterCursor from, KeyPage page) {
        String process = process();
        boolean isOwn = from.isOf(process) && slotAt(from.position()) == first;
        long position = isOwn ? from.position() : KeyspaceWalks.cursorOfSlot(wholeHome == Homes.NO_SLOT ? first : 0);
        position = page.fill(position, count, at -> slotAt(at) > last);
        return position == 0 ? null : new ClusterCursor(process, (int) slotAt(position), position);
    }

    /** Returns the home slot of the keys at a cursor of SCAN. */
    private long slotAt(long position) {
        long slot = KeyspaceWalks.slotOfCursor(position);
        return slot < Slots.COUNT && wholeHome != Homes.NO_SLOT ? wholeHome : slot;
    }

    private boolean isInPass(long key, int length) {
        int ofRule = hasTwoPasses ? homes.ofRule(call.db(), key, length) : Homes.NO_SLOT;
        if (ruledSlots != null) {
            return ofRule != Homes.NO_SLOT && ruledSlots.test(ofRule);
        }
        int slot = wholeHome == Homes.NO_SLOT ? Slots.of(key, length) : wholeHome;
        return ofRule == Homes.NO_SLOT && slot >= first && slot <= last;
    }

    private boolean isShown(long record) {
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        int length = Record.keyLength(layout);
        return isInPass(key, length)
                && (pattern == 0 || Glob.matches(call.address(pattern), call.length(pattern), key, length, false))
                && !call.keyspace().isOutdated(call.db(), record, call.nowMs());
    }
}
