package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.data.collection.KeyPage;
import dev.torc.commands.feature.hosting.ScanCursor;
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
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * CLUSTERSCAN: one iteration over the keys of all nodes, slot after slot. A key that exists all the time is replied at
 * least once, also while slots move and primaries change.
 *
 * <p>Each process orders the keys of a slot by its own secret seed. So a cursor that another process has made begins
 * its slot again. All keys of a pinned database count as keys of its home slot.
 *
 * <p>With several shards, the keys under other placement rules are left for a {@link RuledScan} at the end. With one
 * shard they come in their hash slots, as in the SCAN of a session, with which the cursors are interchangeable.
 */
final class ClusterScan {
    private static final int PROCESS_DIGITS = 8;

    private final Call call;
    private final Homes homes;

    /** The home slot of a pinned database, or {@link Homes#NO_SLOT}. */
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
        this.wholeHome = homes.pinned().has(call.db()) ? homes.ofWhole(call.db()) : Homes.NO_SLOT;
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
        hasTwoPasses = wholeHome == Homes.NO_SLOT
                && homes.hasRules(call.db())
                && (view.shards().size() > 1 || onlySlot >= 0);
        if (!hasTwoPasses) {
            return goOn(cursor != null && cursor.isOfRules() ? null : cursor, view, page);
        }
        IntPredicate isWanted = slot -> onlySlot < 0 || slot == onlySlot;
        RuledScan ruled = new RuledScan(call, view, homes, isWanted);
        if (cursor == null || !cursor.isOfRules()) {
            return firstPass(cursor, ruled, view, page); // such a scan has skipped no key so far
        }
        if (!ruled.accepts(cursor)) {
            return firstPass(null, ruled, view, page);
        }
        if (cursor.ruleIndex() == ScanCursor.FIRST_PASS) {
            return firstPass(new ClusterCursor(process(), cursor.slot(), cursor.position()), ruled, view, page);
        }
        ruledSlots = isWanted.and(view::has);
        ClusterCursor next = ruled.goOn(cursor, page, count);
        return hasChanged(view, cursor.slot(), page) ? cursor : next;
    }

    private @Nullable ClusterCursor firstPass(
            @Nullable ClusterCursor cursor, RuledScan ruled, ClusterView view, KeyPage page) {
        ClusterCursor next = homes.isWhole(call.db()) ? null : goOn(cursor, view, page);
        return next == null
                ? ruled.start()
                : ruled.inFirstPass(next.slot(), next.isOf(process()) ? next.position() : 0);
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

    private String process() {
        return call.server().process().runId().substring(0, PROCESS_DIGITS);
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
        LongPredicate isBeyond = at -> slotAt(at) > last;
        position =
                hasTwoPasses ? RuledScan.fill(page, position, count, isBeyond) : page.fill(position, count, isBeyond);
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
