package dev.torc.relay;

import dev.torc.nodes.RefusedException;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespValue;
import dev.torc.relay.Event.Forget.Reason;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what other regions hear of one shard. It takes a stretch of the journal at a time, and goes on when Kafka has
 * all events of it. So a slow or missing Kafka costs no memory, and a key that changes often meanwhile is sent once.
 *
 * <p><b>The rule:</b> the shard's time passes a change only when Kafka has its event, or an order to forget its slot.
 * Whatever fails holds up the time, and is tried again.
 *
 * <p>A <em>gap</em> is a stretch whose keys are unknown: the journal has lost it, database 0 was emptied or swapped, or
 * the shard has left the cluster. Other regions then forget what is not replicated in the shard's slots. They get its
 * replicated keys again, and the invalidations that the region remembers.
 *
 * <p>A shard that <em>went back</em> has lost writes that were told. What it adds to a replicated key's older value
 * would lose against them. So it gets its replicated keys back from the other regions, and counts as behind until then.
 *
 * <p>This class has no thread, clock or connection of its own. One thread calls {@link #step}.
 */
final class ShardChanges {
    /** What few changes wait for others, so that an idle shard is asked fifty times a second. */
    static final long PAUSE_MS = 20;

    private static final int KEYS_AT_ONCE = 10_000;

    /** Tags in one event, which then has 16 KB and fits into any topic. */
    private static final int TAGS_AT_ONCE = 1_000;

    private static final int FEW_KEYS = 100;
    private static final long SAVE_MS = 500;

    /** Slots that others forget in one step. Their databases should not be asked for all values at once. */
    private static final int SLOTS_AT_ONCE = 64;

    /** Hears how far a shard is. */
    interface Listener {
        /**
         * Called when all that the shard wrote before a time is in Kafka.
         *
         * @param shards that the cluster had at this time or later. The region's time is the lowest of theirs
         */
        void reached(String shard, long timeMs, Set<String> shards);

        /** Remembers a shard's progress for the next relay. */
        void save(String shard, ShardProgress progress);

        /** Called before other regions are told to forget slots. */
        void forgetting(String shard, SlotSet slots, String reason);

        /** Called when a shard begins to wait for a region's replicated keys, because it has lost writes. */
        void fetching(String shard, String region);

        /**
         * Has all replicated keys of some slots sent, later.
         *
         * @param withHistory whether invalidations may be lost, so that those which the region remembers are sent too
         */
        void resend(SlotSet slots, boolean withHistory);

        /** Returns whether Kafka has all that {@link #resend} has asked for. */
        boolean hasResent();
    }

    /** A part of the journal, and what Kafka lacks of it. */
    private static final class Stretch {
        String end = Home.NOWHERE;

        /** All writes before this time are in the stretch or before it; 0 if no such time is known. */
        long asOfMs;

        /** The slots that changes behind the stretch may concern. */
        SlotSet laterSlots = SlotSet.NONE;

        /** The regions that may have writes which the shard has lost. */
        final Deque<String> toAsk = new ArrayDeque<>();

        SlotSet toResend = SlotSet.NONE;
        boolean hasLostTags;
        final Deque<Event.Forget> toForget = new ArrayDeque<>();
        final List<Event.Match> patterns = new ArrayList<>();
        final List<Event.Tag> tags = new ArrayList<>();
        List<byte[]> keys = List.of();
    }

    private final String shard;
    private final Nodes nodes;
    private final OwnTopic topic;
    private final KeyEvents keyEvents;
    private final Traffic traffic;
    private final Listener listener;
    private final LongSupplier clockMs;
    private ShardProgress progress;
    private ShardProgress saved;
    private long savedMs;

    /** Whether the region is new, so that no other one counts on what this shard wrote before the first stretch. */
    private boolean isFounding;

    private @Nullable Stretch stretch;

    /** The shards as the primary knew them, and the number of its topology then. */
    private @Nullable ShardLayout layout;

    private long layoutNumber;

    /**
     * Whether replicated keys of a gap are still missing in Kafka. Time and saved progress then stay before the gap, so
     * that other regions know that they are behind, and the next relay finds the gap too.
     */
    private boolean hasGap;

    /**
     * @param start where the relay before has stopped
     * @param isFounding whether no relay has told any shard of the region
     * @param clockMs never goes back
     */
    ShardChanges(
            String shard,
            ShardProgress start,
            boolean isFounding,
            Nodes nodes,
            OwnTopic topic,
            Traffic traffic,
            Listener listener,
            LongSupplier clockMs) {
        this.shard = shard;
        this.progress = start;
        this.saved = start;
        this.isFounding = isFounding && start.equals(ShardProgress.NONE);
        this.nodes = nodes;
        this.topic = topic;
        this.keyEvents = new KeyEvents(nodes, topic, traffic);
        this.traffic = traffic;
        this.listener = listener;
        this.clockMs = clockMs;
        this.savedMs = clockMs.getAsLong() - SAVE_MS;
    }

    /**
     * Does the next piece of work.
     *
     * @param primary the shard's primary, or null if the shard has left the cluster
     * @return milliseconds until the next step is due
     * @throws IOException if the cluster or Kafka has failed. The next step tries again
     */
    long step(@Nullable Node primary) throws IOException {
        Stretch now = stretch != null ? stretch : primary != null ? read(primary) : rest();
        stretch = now;
        for (; !now.toAsk.isEmpty(); now.toAsk.remove()) {
            awaitKeys(now.toAsk.element());
        }
        if (!now.toForget.isEmpty()) {
            forgetSome(now.toForget);
            return PAUSE_MS;
        }
        int changes = now.keys.size() + now.tags.size();
        send(now);
        stretch = null;
        finish(now);
        return changes < FEW_KEYS ? PAUSE_MS : 0;
    }

    /** Returns whether the shard can have nothing more to tell, unless it gets slots. */
    boolean isDrained() {
        return stretch == null && !hasGap && progress.slots().isEmpty();
    }

    /** Saves the progress, if Kafka has everything before it. */
    void save() {
        if (!hasGap && !progress.equals(saved)) {
            listener.save(shard, progress);
            saved = progress;
            savedMs = clockMs.getAsLong();
        }
    }

    // ---- reading

    private Stretch read(Node primary) throws IOException {
        RespValue reply = RefusedException.check(
                primary.address(), nodes.callAt(primary, "TORC", "CHANGES", progress.position(), KEYS_AT_ONCE));
        if (!reply.item(0).text().equals(shard)) {
            throw new IOException("its primary is in shard " + reply.item(0).text() + " now");
        }
        boolean isLost = reply.item(3).isNull();
        boolean isEmptied = reply.item(5).integer() == 1;
        Stretch next = new Stretch();
        next.end = reply.item(1).text();
        next.asOfMs = reply.item(2).integer();
        SlotSet lately = learnSlots(primary, reply.item(7).integer(), isLost || isEmptied);
        next.laterSlots = next.asOfMs > 0 ? lately : progress.slots();
        if (reply.items().size() > 9) {
            next.toAsk.addAll(reply.item(9).items(RespValue::text));
        }
        if (isLost && isFounding) {
            next.toResend = progress.slots();
        } else if (isLost || isEmptied) {
            gap(
                    next,
                    isLost,
                    isLost ? "Some of its changes are not known any more" : "Database 0 was emptied or swapped");
        }
        if (!isLost) {
            next.keys = reply.item(3).items(ShardChanges::bytes);
            next.tags.addAll(tags(reply));
            for (RespValue match : reply.item(6).items()) {
                next.patterns.addAll(events(match));
            }
        }
        return next;
    }

    /** Returns a pattern's events for the keys that the shard had then. A node of 1.2.0 does not tell which. */
    private List<Event.Match> events(RespValue match) throws IOException {
        SlotSet slots = progress.slots();
        KeyScope scope = KeyScope.ALL;
        if (match.items().size() > 2) {
            try {
                SlotSet homeSlots = SlotSet.parse(match.item(2).text());
                Homes homes = Homes.of(WholeDatabases.NONE, match.item(3).text());
                slots = homes.hashSlots(KeyShare.DB, homeSlots);
                scope = KeyScope.of(homeSlots, homes);
            } catch (IllegalArgumentException e) {
                throw new IOException("a pattern in a reply to TORC CHANGES: " + e.getMessage(), e);
            }
        }
        List<Event.Match> events = new ArrayList<>();
        for (SlotSet part : Topics.byPartition(slots, topic.partitions())) {
            events.add(new Event.Match(bytes(match.item(0)), match.item(1).integer(), part, false, scope));
        }
        return events;
    }

    private static List<Event.Tag> tags(RespValue reply) throws IOException {
        List<Event.Tag> tags = new ArrayList<>();
        List<RespValue> pairs = reply.item(8).items();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            tags.add(new Event.Tag(pairs.get(i).integer(), pairs.get(i + 1).integer()));
        }
        return tags;
    }

    private static byte[] bytes(RespValue text) throws IOException {
        byte[] bytes = text.bytes();
        if (bytes == null) {
            throw new IOException("nil in a reply to TORC CHANGES (expected: a name)");
        }
        return bytes;
    }

    /**
     * Adds the shard's slots to those that untold changes may concern.
     *
     * @param number of the primary's topology
     * @return the slots before and after, since the shard may have written to one that it has lost just now
     */
    private SlotSet learnSlots(Node primary, long number, boolean isNeeded) throws IOException {
        ShardLayout known = layout;
        if (known != null && number == layoutNumber && !isNeeded) {
            return known.slotsOf(shard);
        }
        SlotSet before = known == null ? progress.slots() : known.slotsOf(shard);
        known = ShardLayout.ask(nodes, primary);
        layout = known;
        layoutNumber = number;
        progress = new ShardProgress(progress.position(), progress.slots().with(known.slotsOf(shard)));
        return before.with(known.slotsOf(shard));
    }

    /** Returns what is left to tell of a shard that has left the cluster. */
    private Stretch rest() {
        Stretch rest = new Stretch();
        rest.end = progress.position();
        gap(rest, false, "It left the cluster before all of its changes were published");
        return rest;
    }

    /** @param hasLostTags false if the shard's tags are known, or other shards have told them */
    private void gap(Stretch in, boolean hasLostTags, String reason) {
        SlotSet slots = progress.slots();
        if (!slots.isEmpty()) {
            listener.forgetting(shard, slots, reason);
        }
        in.toForget.addAll(Event.Forget.all(slots, hasLostTags ? Reason.RETOLD_TAGS : Reason.LOST_KEYS));
        in.toResend = slots;
        in.hasLostTags = hasLostTags;
    }

    /**
     * Has the shards that may have this one's keys by now wait for a region's replicated keys. Receivers ask for them.
     */
    private void awaitKeys(String region) throws IOException {
        SlotMap map = nodes.slots();
        SlotSet left = progress.slots();
        for (Node primary : map.primaries()) {
            if (!progress.slots().within(map.hashSlotsOf(primary, KeyShare.DB)).isEmpty()) {
                ReceivingShard owner = ReceivingShard.ask(nodes, primary, region);
                owner.awaitKeys();
                left = left.without(owner.slots());
            }
        }
        if (!left.isEmpty()) {
            throw new IOException("no shard has the slots " + left + " just now");
        }
        listener.fetching(shard, region);
    }

    // ---- sending

    private void forgetSome(Deque<Event.Forget> ranges) throws IOException {
        int partitions = topic.partitions();
        OwnTopic.Batch batch = topic.batch();
        Deque<Event.Forget> left = new ArrayDeque<>(ranges);
        for (int room = SLOTS_AT_ONCE; room > 0 && !left.isEmpty(); ) {
            Event.Forget range = left.remove();
            int first = range.firstSlot();
            int last =
                    Math.min(Math.min(range.lastSlot(), first + room - 1), Topics.lastOfPartition(first, partitions));
            batch.send(first, range.of(first, last));
            if (last < range.lastSlot()) {
                left.addFirst(range.of(last + 1, range.lastSlot()));
            }
            room -= last - first + 1;
        }
        batch.await();
        ranges.clear();
        ranges.addAll(left);
    }

    /** Sends patterns ahead of keys, so that they do not meet values that were written afterwards. */
    private void send(Stretch now) throws IOException {
        if (now.keys.isEmpty() && now.patterns.isEmpty() && now.tags.isEmpty()) {
            return;
        }
        OwnTopic.Batch batch = topic.batch();
        for (Event.Match pattern : now.patterns) {
            batch.send(pattern.slots().first(), pattern);
            traffic.told();
        }
        for (int first = 0; first < now.tags.size(); first += TAGS_AT_ONCE) {
            int end = Math.min(now.tags.size(), first + TAGS_AT_ONCE);
            batch.send(0, new Event.Tags(List.copyOf(now.tags.subList(first, end))));
            traffic.told();
        }
        KeyEvents.Refused refused = keyEvents.send(now.keys, batch);
        now.patterns.clear();
        now.tags.clear();
        now.keys = refused.keys();
        if (!now.keys.isEmpty()) {
            throw new IOException(
                    "the cluster refuses the events of " + Plural.of(now.keys.size(), "key") + ": " + refused.error());
        }
    }

    private void finish(Stretch done) {
        isFounding = false;
        progress = new ShardProgress(done.end, done.laterSlots);
        if (!done.toResend.isEmpty()) {
            listener.resend(done.toResend, done.hasLostTags);
            hasGap = true;
        }
        hasGap = hasGap && !listener.hasResent();
        ShardLayout known = layout;
        if (!hasGap && done.asOfMs > 0 && known != null) {
            listener.reached(shard, done.asOfMs, known.shards().keySet());
        }
        if (clockMs.getAsLong() - savedMs >= SAVE_MS) {
            save();
        }
    }
}
