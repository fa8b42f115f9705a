package dev.torc.commands.feature.stats;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.MarkNotes;
import dev.torc.store.marks.Marks;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How far this server's data has heard each source of changes. The marks are {@link MarkNotes notes}, so they are as
 * old as the data after a restart, a failover or a slot move. Any thread may read. Who writes holds the lock of the
 * first partition.
 */
public final class SourceMarks {
    public static final int SOURCES_MAX = 300;

    private static final StateKey<ServerState, SourceMarks> KEY = new StateKey<>(SourceMarks::new);

    /** What follows from one list of notes and one topology. */
    private record Known(
            List<Notes.Note> all,
            @Nullable ClusterView view,
            SlotSet slots,
            MarkNotes notes,
            SortedMap<String, Marks> marks) {
        long epoch() {
            return view == null ? 0 : view.epoch();
        }
    }

    private final ServerState server;
    private final Keyspace keyspace;
    private volatile @Nullable Known known;

    /** The random part of the token; 0 until one is asked for. */
    private volatile long generation;

    private SourceMarks(ServerState server) {
        this.server = server;
        this.keyspace = server.keyspace();
    }

    public static SourceMarks of(ServerState server) {
        return server.states().get(KEY);
    }

    @SuppressWarnings("ReferenceEquality") // each change makes another list or view
    private Known known() {
        Cluster cluster = server.cluster();
        ClusterView view = cluster == null ? null : cluster.view();
        List<Notes.Note> all = keyspace.notes().all();
        Known last = known;
        if (last == null || last.all != all || last.view != view) {
            SlotSet slots = last != null && last.view == view ? last.slots : slotsIn(view);
            MarkNotes notes = MarkNotes.read(all.stream().map(Notes.Note::text).toList());
            last = new Known(all, view, slots, notes, Collections.unmodifiableSortedMap(notes.of(slots)));
            known = last;
        }
        return last;
    }

    private static SlotSet slotsIn(@Nullable ClusterView view) {
        if (view == null) {
            return SlotSet.ALL;
        }
        BitSet slots = new BitSet();
        if (view.myShard() != null) {
            view.slots(view.shards().indexOf(view.myShard()))
                    .forEach(range -> slots.set(range.first(), range.last() + 1));
        }
        return SlotSet.of(slots);
    }

    /** Returns the slots of which the marks speak. */
    public SlotSet slots() {
        return known().slots;
    }

    /** Returns the marks by source. */
    public SortedMap<String, Marks> all() {
        return known().marks;
    }

    /**
     * Whether the marks speak of other slots than this server answers for. A replica may get its primary's marks before
     * it learns that a slot has left.
     */
    boolean areOfNewerSlots() {
        Known now = known();
        for (MarkNotes.Own note : now.notes.own()) {
            if (note.epoch() > now.epoch() && note.slotsHash() != now.slots.hashCode()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns a text that changes whenever this server may have lost an event that it took, or may have got data that
     * has not seen one. The caller holds the lock of the first partition.
     */
    public String token() {
        if (generation == 0) {
            generation = server.random().getAsLong();
        }
        return server.replication().history().id() + "-" + known().epoch() + "-" + keyspace.flushes() + "-"
                + Long.toHexString(generation);
    }

    /** Changes the {@link #token}. */
    public void voidToken() {
        generation = 0;
    }

    /** Sets the marks of a source for all of the shard's slots. Returns false if there is no room for them. */
    public boolean put(String source, Marks marks) {
        Known now = known();
        SortedMap<String, Marks> next = new TreeMap<>(now.marks);
        next.put(source, marks);
        next.values().removeIf(Marks.NONE::equals);
        return next.size() <= SOURCES_MAX && write(now, next, underWay(now));
    }

    /** Lowers the marks to those of data that joins the shard's slots. */
    public void lowerTo(Map<String, Marks> others) {
        Known now = known();
        SortedMap<String, Marks> lowest = MarkNotes.lowest(List.of(now.marks, others));
        lowest.values().removeIf(Marks.NONE::equals);
        if (!lowest.equals(now.marks) && !write(now, lowest, underWay(now))) {
            server.log().warn("No room to record the source offsets of arriving keys. All offsets are dropped");
            write(now, new TreeMap<>(), List.of());
        }
        voidToken();
    }

    /** Whether keys may be about to join the shard's slots that higher marks would wrongly vouch for. */
    public boolean awaitsKeys() {
        Cluster cluster = server.cluster();
        return cluster != null && cluster.view().hasFrozen() && keyspace.homes().isChanging();
    }

    /**
     * Notes the marks of slots that are on their way to this shard. They count as soon as the shard has the slots.
     *
     * @param kept all slots that the shard has or fetches
     */
    public void arrive(SlotSet slots, SortedMap<String, Marks> marks, SlotSet kept) {
        Known now = known();
        if (marks.isEmpty()
                && now.notes.texts().isEmpty()
                && RegionClocks.of(server).others().isEmpty()) {
            return;
        }
        List<MarkNotes.Arrival> arrivals = new ArrayList<>(List.of(new MarkNotes.Arrival(slots, marks)));
        for (MarkNotes.Arrival other : underWay(now)) {
            MarkNotes.Arrival rest = new MarkNotes.Arrival(other.slots().without(slots), other.bySource());
            if (rest.concerns(kept)) {
                arrivals.add(rest);
            }
        }
        if (!write(now, now.marks, arrivals)) {
            server.log().warn("No room to record the source offsets of slots {}. All offsets are dropped", slots);
            write(now, new TreeMap<>(), List.of());
            voidToken();
        }
    }

    private static List<MarkNotes.Arrival> underWay(Known now) {
        return now.notes.arrivals().stream()
                .filter(arrival -> !arrival.concerns(now.slots))
                .toList();
    }

    /** Adds the new notes before it removes the old ones, so that no reader finds marks that are too high. */
    private boolean write(Known now, SortedMap<String, Marks> marks, List<MarkNotes.Arrival> arrivals) {
        List<MarkNotes.Own> own = new ArrayList<>();
        marks.forEach((source, of) -> own.add(new MarkNotes.Own(source, now.epoch(), now.slots.hashCode(), of)));
        List<String> wanted = new MarkNotes(own, arrivals).texts();
        List<String> there =
                keyspace.notes().of(Notes.HEARD).stream().map(Notes.Note::text).toList();
        List<String> added = new ArrayList<>();
        for (String text : wanted) {
            if (there.contains(text)) {
                continue;
            }
            if (!keyspace.note(0, text, 1)) {
                added.forEach(undone -> keyspace.note(0, undone, 0));
                return false;
            }
            added.add(text);
        }
        there.stream().filter(text -> !wanted.contains(text)).forEach(text -> keyspace.note(0, text, 0));
        return true;
    }
}
