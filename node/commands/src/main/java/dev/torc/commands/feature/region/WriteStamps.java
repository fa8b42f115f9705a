package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.call.state.StateKey;
import dev.torc.commands.feature.region.state.Count;
import dev.torc.commands.feature.region.state.Element;
import dev.torc.commands.feature.region.state.KeyState;
import dev.torc.commands.feature.region.state.Stamp;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Kind;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs commands, and gives a stamp to what they have written to keys in replicate mode. One per event loop.
 *
 * <p>INCR, HINCRBY, ZINCRBY and their kin add to this region's part of a number. Changes of sets, sorted sets and
 * hashes concern the changed elements. All other writes replace the value as a whole.
 */
public final class WriteStamps {
    private static final StateKey<Call, WriteStamps> KEY =
            new StateKey<>(call -> new WriteStamps(LocalRegion.of(call.server()), call));

    private final LocalRegion regions;
    private final ReplicateMode mode;
    private final Increments increments;
    private final NativeText name = new NativeText();
    private final Key key = new Key();

    private WriteStamps(LocalRegion regions, Call call) {
        this.regions = regions;
        this.mode = new ReplicateMode(regions, call.keyspace());
        this.increments = new Increments(regions, mode);
    }

    /** Runs a command that writes, under its locks. */
    public static void run(Call call, CommandHandler handler) {
        call.states().get(KEY).runAndStamp(call, handler);
    }

    private void runAndStamp(Call call, CommandHandler handler) {
        String refusal = HomeRegions.refusal(call, regions.config());
        if (refusal != null) {
            call.reply().error(refusal);
            return;
        }
        call.keyspace().invalidations().catchUp(call.nowMs());
        Increments.Found found = increments.prepare(call);
        OwnWrites.OfThread noted = regions.writes.ofThread();
        int swaps = call.keyspace().swaps();
        boolean isInner = noted.isOpen;
        noted.isOpen = true;
        try {
            handler.run(call);
        } finally {
            noted.isOpen = false; // what follows are no commands
            try {
                noted.take().forEach(write -> stamp(call, write, found));
                if (call.keyspace().swaps() != swaps && SwappedKeys.areAskedFor(call)) {
                    SwappedKeys.forEach(call, regions.config(), write -> stamp(call, write, null));
                }
            } finally {
                noted.isOpen = isInner;
            }
        }
    }

    /** @param found what the command has added to, if it is an increment */
    private void stamp(Call call, UnstampedWrite write, Increments.@Nullable Found found) {
        key.set(name.of(write.key), write.key.length, call.keyspace().hasher());
        Partition partition = call.partition(key);
        long nowMs = call.nowMs();
        long record = mode.values().find(partition, key, nowMs);
        if (record != 0 && write.isWhole && write.type == 0 && call.spec().has(Trait.MAKES_EXPIRING_HASH)) {
            narrowToExpiringFields(partition, record, write);
        }
        int type = record == 0 ? write.type : Record.plainType(record);
        KeyState before = before(partition, record, write, nowMs);
        long stamp = write.isLoad
                ? stampOfLoad(partition, nowMs)
                : regions.clock.next(nowMs, regions.config().number(), before.newest());
        boolean mayGrow = before.type() == type || before.type() == KeyState.DELETED;
        boolean isTagged = write.isExtension && call.spec().has(Trait.RETAGS);
        BigDecimal reply = found == null ? null : increments.number(partition, record, found.element());
        if (found != null && reply != null && type == Record.STRING && write.isWhole && mayGrow) {
            KeyState added = before.added(type, Stamp.region(stamp), stamp, found.number(), reply);
            write(partition, withExpiry(added, record, stamp), nowMs);
        } else if (isTagged && record != 0 && before.type() == type && !write.isWhole && write.elements.isEmpty()) {
            write(partition, withExpiry(retagged(partition, record, before, nowMs), record, stamp), nowMs);
        } else if (write.isWhole || isTagged || !mayGrow) {
            write(partition, record == 0 ? KeyState.deleted(stamp) : stored(partition, record, stamp), nowMs);
        } else if (!write.elements.isEmpty()) {
            Map<String, Element> changes = elements(partition, record, before, write.elements, stamp);
            if (found != null && reply != null && found.element() instanceof String counting) {
                Element old = before.elements()
                        .getOrDefault(counting, Element.removed(Stamp.NONE))
                        .current(nowMs);
                Count count = old.added(stamp, found.number(), reply);
                changes.computeIfPresent(
                        counting,
                        (_, now) -> type == Record.HASH
                                ? Element.field(old.stamp(), now.score(), count)
                                : Element.member(old.stamp(), count));
            }
            KeyState after = withExpiry(before.changed(type, changes), record, stamp);
            if (before.type() == type) {
                mode.stamps().change(partition, key, after, mode.forgetAtMs(partition, key, after, nowMs), nowMs);
            } else {
                write(partition, after, nowMs);
            }
        } else if (write.isExpiry) {
            KeyState after = withExpiry(before, record, stamp);
            if (StampRecords.hasElements(type)) {
                mode.stamps().change(partition, key, after, mode.forgetAtMs(partition, key, after, nowMs), nowMs);
            } else {
                write(partition, after, nowMs);
            }
        }
    }

    /**
     * Returns the lowest stamp that replaces what this region knows of the key. A load may have read its database
     * before a change that is still on its way here, so every such change wins.
     */
    private long stampOfLoad(Partition partition, long nowMs) {
        KeyState known = mode.stamps().read(partition, key, nowMs, null);
        long patternMs = regions.matched.past().lastAfter(key, Stamp.NONE); // it would have ended an older lease
        long heard = Math.max(
                known == null ? Stamp.NONE : known.newest(),
                patternMs == 0 ? Stamp.NONE : MatchedKeys.stampBehind(patternMs));
        return Stamp.after(heard, regions.config().number());
    }

    /**
     * Returns the state of a value with new tags. Tags travel only with a whole value, so it replaces the untagged one.
     * But it is hardly younger than its oldest part: a delete of that part may still be on its way here, and must win.
     */
    private KeyState retagged(Partition partition, long record, KeyState before, long nowMs) {
        KeyState known = Objects.requireNonNullElse(mode.stamps().read(partition, key, nowMs, null), before);
        long stamped =
                known.elements().values().stream().filter(Element::isThere).count();
        boolean areAllStamped = !StampRecords.hasElements(known.type())
                || stamped == mode.values().count(partition, record);
        long oldest = areAllStamped ? Math.max(known.base(), known.oldestWrite()) : known.base();
        return known.withBase(Stamp.after(oldest, regions.config().number()));
    }

    /** The store writes a hash anew when its first fields get an expiry time. Only those fields have changed. */
    private void narrowToExpiringFields(Partition partition, long record, UnstampedWrite write) {
        mode.values().elements(partition, record, null).forEach((field, element) -> {
            if (element.score() != Kind.NEVER) {
                write.addElement(field);
                write.isWhole = false;
            }
        });
    }

    /** Returns what was known of the key, without its value. */
    private KeyState before(Partition partition, long record, UnstampedWrite write, long nowMs) {
        KeyState known = mode.stamps().current(partition, key, record, write.elements, nowMs);
        if (known != null) {
            return known.since(mode.oldestKept(nowMs));
        }
        return record == 0
                ? KeyState.UNKNOWN
                : KeyState.stored(Stamp.NONE, Record.plainType(record), null, "", Record.NEVER);
    }

    private void write(Partition partition, KeyState state, long nowMs) {
        mode.stamps().write(partition, key, state, mode.forgetAtMs(partition, key, state, nowMs), nowMs);
    }

    /** Notes the key's expiry time, if that is another one than before. */
    private static KeyState withExpiry(KeyState state, long record, long stamp) {
        long expireAtMs = record == 0 ? Record.NEVER : Record.expireAtMs(record, Record.layout(record));
        return record == 0 || expireAtMs == state.expiry().atMs() ? state : state.expiring(stamp, expireAtMs);
    }

    /** Returns the state of a value that was stored as a whole. It has the value only if that is a number. */
    private KeyState stored(Partition partition, long record, long stamp) {
        String number = mode.values().number(partition, record) == null
                ? null
                : mode.values().text(partition, record);
        return KeyState.stored(
                stamp, Record.plainType(record), number, "", Record.expireAtMs(record, Record.layout(record)));
    }

    private Map<String, Element> elements(
            Partition partition, long record, KeyState before, Set<String> names, long stamp) {
        Map<String, Element> there = record == 0 ? Map.of() : mode.values().elements(partition, record, names);
        Map<String, Element> changes = new HashMap<>();
        for (String each : names) {
            Element now = there.get(each);
            changes.put(
                    each,
                    now == null
                            ? Element.removed(stamp)
                            : changed(before.elements().get(each), now, stamp));
        }
        return changes;
    }

    /** A field that only gets another expiry time goes on counting. */
    private static Element changed(@Nullable Element old, Element now, long stamp) {
        if (old != null
                && old.count() instanceof Count count
                && !now.value().isEmpty()
                && now.value().equals(old.value())
                && now.score() != old.score()) {
            return Element.field(old.stamp(), now.score(), old.added(stamp, count.total(), count.total()));
        }
        return new Element(stamp, true, now.score(), "");
    }
}
