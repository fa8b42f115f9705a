package dev.torc.console.live;

import dev.torc.console.live.Members.Member;
import dev.torc.store.hashing.Slots;
import dev.torc.text.Plural;
import dev.torc.topology.Node;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compares each round with the one before, and says in words what has happened. Its {@link Timeline} guards it. */
final class Events {
    static final int KEPT_MAX = 500;

    /** A change of primaries is a failover if the old one was down or restarted at most so long before. */
    private static final long FAILED_MS = 15_000;

    /** Slots move in batches. Batches between the same shards are one event unless they pause for so long. */
    private static final long PAUSE_MS = 30_000;

    private enum Kind {
        FAILOVER,
        HAND_OVER,
        DOWN,
        BACK,
        RESTART,
        JOINED,
        LEFT,
        SLOTS
    }

    private static final class Event {
        final long at;
        final Kind kind;
        final Track shard;

        /** The shard that had the slots before; for other kinds the same as {@link #shard}. */
        final Track from;

        /** Empty for slots, whose text is made late: the managers may tell the names of the shards only then. */
        final String text;

        long lastAt;
        int slots;

        Event(long at, Kind kind, Track shard, Track from, String text) {
            this.at = at;
            this.kind = kind;
            this.shard = shard;
            this.from = from;
            this.text = text;
        }

        Map<String, Object> toMap() {
            String words = kind == Kind.SLOTS
                    ? Plural.grouped(slots, "slot") + " moved from " + from.name() + " to " + shard.name() + "."
                    : text;
            String name = kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
            return Map.of("at", at, "kind", name, "shard", shard.name(), "text", words);
        }
    }

    /**
     * A node in the round before.
     *
     * @param downAt when it stopped answering; 0 while it answers
     * @param failedAt when it was last down or restarted as a primary; 0 for never
     */
    private record Seen(String address, Track shard, String runId, long downAt, long failedAt) {}

    private final Deque<Event> events = new ArrayDeque<>();
    private final Map<Track, String> primaryIds = new HashMap<>();
    private Map<String, Seen> nodes = Map.of();
    private @Nullable Track[] owners = new @Nullable Track[Slots.COUNT];

    /** @param shards in the order of {@code members} */
    void notice(long at, Members members, List<Track> shards, Function<Node, NodeSample> looks) {
        Map<String, Seen> now = new LinkedHashMap<>();
        @Nullable Track[] ownersNow = new @Nullable Track[Slots.COUNT];
        for (int i = 0; i < shards.size(); i++) {
            Track shard = shards.get(i);
            List<Member> all = members.shards().get(i).nodes();
            for (Member member : all) {
                now.put(member.node().id(), noticeNode(at, member, shard, looks.apply(member.node())));
            }
            if (!all.isEmpty() && all.getFirst().isPrimary()) {
                noticePrimary(at, all.getFirst().node(), shard, now);
            }
            for (List<Integer> range : members.shards().get(i).slots()) {
                Arrays.fill(ownersNow, range.getFirst(), range.getLast() + 1, shard);
            }
        }
        nodes.forEach((id, seen) -> {
            if (!now.containsKey(id)) {
                add(at, Kind.LEFT, seen.shard, seen.address + " left.");
            }
        });
        primaryIds.keySet().retainAll(shards);
        noticeSlots(at, ownersNow);
        nodes = now;
    }

    private Seen noticeNode(long at, Member member, Track shard, NodeSample look) {
        String address = member.node().address();
        Seen before = nodes.get(member.node().id());
        if (before == null || !before.shard.equals(shard)) {
            if (!nodes.isEmpty()) {
                add(at, Kind.JOINED, shard, address + " joined.");
            }
            before = new Seen(address, shard, "", 0, 0);
        }
        String id = member.node().id();
        boolean wasPrimary = id.equals(primaryIds.get(shard)) || member.isPrimary();
        if (!look.isUp() || member.health().equals("failed")) {
            if (before.downAt == 0) {
                add(at, Kind.DOWN, shard, (wasPrimary ? "Primary " : "Replica ") + address + " stopped answering.");
            }
            long downAt = before.downAt == 0 ? at : before.downAt;
            return new Seen(address, shard, before.runId, downAt, wasPrimary ? at : 0);
        }
        String runId = look.runId().isEmpty() ? before.runId : look.runId();
        boolean isRestarted = !before.runId.isEmpty() && !before.runId.equals(runId);
        String after = before.downAt == 0 ? "" : " after " + duration(at - before.downAt);
        if (isRestarted) {
            add(
                    at,
                    Kind.RESTART,
                    shard,
                    address + " has restarted" + (after.isEmpty() ? "." : ", and is back" + after + "."));
        } else if (before.downAt != 0) {
            add(at, Kind.BACK, shard, address + " is back" + after + ".");
        }
        return new Seen(address, shard, runId, 0, !wasPrimary ? 0 : isRestarted ? at : before.failedAt);
    }

    private static String duration(long millis) {
        long seconds = Math.round(millis / 1000.0);
        return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    }

    private void noticePrimary(long at, Node primary, Track shard, Map<String, Seen> now) {
        String oldId = primaryIds.put(shard, primary.id());
        Seen old = oldId == null || oldId.equals(primary.id()) ? null : now.getOrDefault(oldId, nodes.get(oldId));
        if (old == null) {
            return;
        }
        String address = primary.address();
        if (old.failedAt != 0 && at - old.failedAt <= FAILED_MS) {
            add(at, Kind.FAILOVER, shard, address + " took over from " + old.address + ", which was down.");
        } else {
            add(at, Kind.HAND_OVER, shard, old.address + " handed over to " + address + ".");
        }
    }

    private void noticeSlots(long at, @Nullable Track[] now) {
        Event last = null;
        for (int slot = 0; slot < now.length; slot++) {
            Track from = owners[slot];
            Track to = now[slot];
            if (to == null) {
                now[slot] = from; // a slot between two owners
            } else if (from != null && !from.equals(to)) {
                last = last != null && last.from.equals(from) && last.shard.equals(to) ? last : move(at, from, to);
                last.slots++;
                last.lastAt = at;
            }
        }
        owners = now;
    }

    private Event move(long at, Track from, Track to) {
        return events.stream()
                .filter(event -> event.from.equals(from) && event.shard.equals(to) && at - event.lastAt <= PAUSE_MS)
                .findFirst()
                .orElseGet(() -> add(new Event(at, Kind.SLOTS, to, from, "")));
    }

    private void add(long at, Kind kind, Track shard, String text) {
        add(new Event(at, kind, shard, shard, text));
    }

    private Event add(Event event) {
        events.addLast(event);
        if (events.size() > KEPT_MAX) {
            events.removeFirst();
        }
        return event;
    }

    /** Returns the events from a moment on, the oldest first: those of one shard, or with null all. */
    List<Map<String, Object>> since(long unixMillis, @Nullable Track only) {
        return events.stream()
                .filter(event -> event.at >= unixMillis)
                .filter(event -> only == null || event.shard.equals(only) || event.from.equals(only))
                .map(Event::toMap)
                .toList();
    }
}
