package dev.torc.store.marks;

import dev.torc.store.Change;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import dev.torc.store.notes.PassingNotes;
import dev.torc.store.notes.TransactionNotes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A shard's {@link Marks} in the form of {@link Notes}. There they follow the events that they speak of into the
 * journal, snapshots, replicas and backups.
 *
 * <p>Each source has one {@link Own} note for the shard's slots. Slots that come from another shard bring that shard's
 * marks in an {@link Arrival}. Where several notes speak of the same slots, the lowest marks count. So a new note may
 * be added before the old one is removed.
 */
public record MarkNotes(List<Own> own, List<Arrival> arrivals) {
    private static final String OWN = Notes.HEARD + "source ";
    private static final String ARRIVAL = Notes.HEARD + "slots ";

    /**
     * @param epoch the cluster's epoch when the note was written
     * @param slotsHash the hash code of the slots that the shard had then
     */
    public record Own(String source, long epoch, int slotsHash, Marks marks) {
        String text() {
            return OWN + source + " " + epoch + " " + slotsHash + " " + marks;
        }
    }

    /** @param bySource the slots have heard nothing of a source that is missing */
    public record Arrival(SlotSet slots, SortedMap<String, Marks> bySource) {
        String text() {
            StringBuilder text = new StringBuilder(ARRIVAL + slots);
            bySource.forEach((source, marks) -> text.append('\n').append(source + " " + marks));
            return text.toString();
        }

        public boolean concerns(SlotSet others) {
            return !slots.without(others).equals(slots);
        }
    }

    /** Whether a change adds or removes a note with marks. */
    public static boolean isOne(Change change) {
        return change.effect() == Change.Effect.NOTE && text(change).startsWith(Notes.HEARD);
    }

    /** Whether a change is a mark, a passing note or a transaction note. These are frequent, and change no key's value. */
    public static boolean isBookkeeping(Change change) {
        if (change.effect() != Change.Effect.NOTE) {
            return false;
        }
        String text = text(change);
        return text.startsWith(Notes.HEARD)
                || text.startsWith(PassingNotes.WORD)
                || text.startsWith(TransactionNotes.WORD);
    }

    /** Returns the text of a change of a note. */
    public static String text(Change note) {
        return new String(note.valueToArray(), StandardCharsets.ISO_8859_1);
    }

    /** Reads the texts of notes. It passes over those of other owners. A damaged one voids all marks. */
    public static MarkNotes read(Collection<String> texts) {
        List<Own> own = new ArrayList<>();
        List<Arrival> arrivals = new ArrayList<>();
        for (String text : texts) {
            try {
                if (text.startsWith(OWN)) {
                    String[] words = text.substring(OWN.length()).split(" ", 4);
                    own.add(new Own(
                            words[0], Long.parseLong(words[1]), Integer.parseInt(words[2]), Marks.parse(words[3])));
                } else if (text.startsWith(ARRIVAL)) {
                    arrivals.add(arrival(text.substring(ARRIVAL.length()).split("\n", -1)));
                }
            } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
                arrivals.add(new Arrival(SlotSet.ALL, new TreeMap<>())); // the note may have lowered any mark
            }
        }
        return new MarkNotes(List.copyOf(own), List.copyOf(arrivals));
    }

    private static Arrival arrival(String[] lines) {
        SortedMap<String, Marks> bySource = new TreeMap<>();
        for (int i = 1; i < lines.length; i++) {
            String[] words = lines[i].split(" ", 2);
            bySource.put(words[0], Marks.parse(words[1]));
        }
        return new Arrival(SlotSet.parse(lines[0]), bySource);
    }

    public List<String> texts() {
        return Stream.concat(own.stream().map(Own::text), arrivals.stream().map(Arrival::text))
                .toList();
    }

    /** Returns the marks that hold for some of the shard's slots, by source. */
    public SortedMap<String, Marks> of(SlotSet slots) {
        List<Arrival> arrived =
                arrivals.stream().filter(arrival -> arrival.concerns(slots)).toList();
        SlotSet others = arrived.stream().map(Arrival::slots).reduce(slots, SlotSet::without);
        List<Map<String, Marks>> parts = new ArrayList<>();
        arrived.forEach(arrival -> parts.add(arrival.bySource));
        if (!others.isEmpty()) {
            Map<String, Marks> ofShard = new TreeMap<>();
            own.forEach(note -> ofShard.merge(note.source, note.marks, Marks::lowest));
            parts.add(ofShard);
        }
        return lowest(parts);
    }

    /** Returns the marks that hold for several parts of data together, by source. */
    public static SortedMap<String, Marks> lowest(List<? extends Map<String, Marks>> parts) {
        SortedSet<String> sources = new TreeSet<>();
        parts.forEach(part -> sources.addAll(part.keySet()));
        SortedMap<String, Marks> lowest = new TreeMap<>();
        for (String source : sources) {
            parts.forEach(part -> lowest.merge(source, part.getOrDefault(source, Marks.NONE), Marks::lowest));
        }
        return lowest;
    }
}
