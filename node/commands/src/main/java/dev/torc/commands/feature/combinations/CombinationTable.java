package dev.torc.commands.feature.combinations;

import dev.torc.commands.feature.combinations.Combination.Need;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A bounded, immutable list of combinations, with an index that event loops read without a lock or an allocation.
 *
 * <p>A set of combinations is a {@link BitSet} of their positions. A use of keys is known if some combination is left
 * after {@link #select} and one {@link #narrow} for each key.
 */
final class CombinationTable {
    static final int MAX_COMBINATIONS = 128;
    static final int MAX_PATTERNS = 768;

    /** Further frequent transactions are ignored, because they work without a rule. */
    static final int MAX_FOR_SPEED = 24;

    /** How many commands and clients are named for a need that has no keys, per database. */
    static final int MAX_CULPRITS = 8;

    private static final int MAX_DATABASES = 1 << 16;

    static final CombinationTable EMPTY = new CombinationTable(List.of());

    /** A pattern's text. Each set includes those of the shorter prefixes. */
    private static final class Entry {
        final byte[] text;
        final BitSet ofLongerNames = new BitSet();
        final BitSet ofName = new BitSet();

        /** The longest entry with which this one's text begins. */
        @Nullable Entry shorter;

        Entry(String text) {
            this.text = NamePattern.bytes(text);
        }

        boolean begins(byte[] name, int length) {
            return text.length <= length && Arrays.equals(text, 0, text.length, name, 0, text.length);
        }
    }

    private final List<Combination> combinations;
    private final Entry[] entries;
    private final BitSet ofIdentifiers = new BitSet();
    private final BitSet ofUnprefixed = new BitSet();
    private final BitSet[] byDatabase;
    private final Map<Need, BitSet> satisfying = new EnumMap<>(Need.class);

    private CombinationTable(List<Combination> combinations) {
        this.combinations = List.copyOf(combinations);
        this.byDatabase =
                new BitSet[combinations.stream().mapToInt(Combination::db).max().orElse(0) + 1];
        Arrays.setAll(byDatabase, _ -> new BitSet());
        Map<String, Entry> byText = new TreeMap<>(Map.of("", new Entry("")));
        for (int i = 0; i < combinations.size(); i++) {
            Combination each = combinations.get(i);
            byDatabase[each.db()].set(i);
            for (Need need : Need.values()) {
                boolean isWeaker = each.need() == Need.ONE_SHARD && (need == Need.ONE_SLOT || need == Need.SPEED);
                satisfying.computeIfAbsent(need, _ -> new BitSet()).set(i, need == each.need() || isWeaker);
            }
            for (NamePattern key : each.keys()) {
                Entry entry = byText.computeIfAbsent(key.text(), Entry::new);
                switch (key.kind()) {
                    case PREFIX -> entry.ofLongerNames.set(i);
                    case KEY -> entry.ofName.set(i);
                    case IDENTIFIER -> ofIdentifiers.set(i);
                    case UNPREFIXED -> ofUnprefixed.set(i);
                }
            }
        }
        this.entries = byText.values().toArray(Entry[]::new);
        for (int i = 0; i < entries.length; i++) {
            Entry entry = entries[i];
            if (i > 0) {
                entry.shorter = enclosing(entries[i - 1], entry.text, entry.text.length);
                entry.ofLongerNames.or(entry.shorter.ofLongerNames);
            }
            entry.ofName.or(entry.ofLongerNames);
        }
    }

    private static Entry enclosing(Entry from, byte[] name, int length) {
        Entry entry = from;
        while (entry.shorter != null && !entry.begins(name, length)) {
            entry = entry.shorter;
        }
        return entry;
    }

    List<Combination> combinations() {
        return combinations;
    }

    /** Returns a table that also includes some combinations. */
    CombinationTable with(List<Combination> more) {
        List<Combination> all = new ArrayList<>(combinations);
        more.forEach(each -> Coarsening.add(all, each));
        List<Combination> forSpeed =
                all.stream().filter(each -> each.need() == Need.SPEED).toList();
        all.removeAll(forSpeed);
        List<Combination> kept = new ArrayList<>(Coarsening.fit(all, MAX_COMBINATIONS, MAX_PATTERNS));
        kept.addAll(forSpeed.subList(0, Math.min(forSpeed.size(), MAX_FOR_SPEED)));
        return new CombinationTable(kept);
    }

    CombinationTable without(String id) {
        return new CombinationTable(
                combinations.stream().filter(each -> !each.id().equals(id)).toList());
    }

    /** Returns what to add for a combination whose need has no keys, or null if the table has it. */
    @Nullable Combination toAdd(Combination seen) {
        List<Combination> named = combinations.stream()
                .filter(each -> each.db() == seen.db() && each.need() == seen.need())
                .toList();
        boolean isNamed = named.stream().anyMatch(seen::isLike);
        Combination entry = isNamed || named.size() < MAX_CULPRITS ? seen : seen.ofSeveral();
        return named.stream().anyMatch(entry::isLike) ? null : entry;
    }

    boolean hasRoomForSpeed() {
        int count = 0;
        for (int i = 0; i < combinations.size(); i++) {
            count += combinations.get(i).need() == Need.SPEED ? 1 : 0;
        }
        return count < MAX_FOR_SPEED;
    }

    /** Sets the candidates to the combinations of a database that satisfy a need. */
    void select(BitSet candidates, int db, Need need) {
        candidates.clear();
        if (db < byDatabase.length && satisfying.get(need) instanceof BitSet suitable) {
            candidates.or(byDatabase[db]);
            candidates.and(suitable);
        }
    }

    boolean hasUnprefixed() {
        return !ofUnprefixed.isEmpty();
    }

    /** How a name begins. */
    enum Start {
        IDENTIFIER,
        UNPREFIXED,
        OTHER
    }

    /**
     * Keeps the candidates that include a name.
     *
     * @param start need not be {@link Start#UNPREFIXED} unless {@link #hasUnprefixed}
     * @param scratch any set, which is overwritten
     */
    void narrow(BitSet candidates, byte[] name, int length, Start start, BitSet scratch) {
        int low = 0;
        for (int high = entries.length - 1; low < high; ) {
            int middle = (low + high + 1) >>> 1;
            byte[] text = entries[middle].text;
            if (Arrays.compareUnsigned(text, 0, text.length, name, 0, length) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        Entry entry = enclosing(entries[low], name, length);
        scratch.clear();
        scratch.or(entry.text.length == length ? entry.ofName : entry.ofLongerNames);
        if (start == Start.IDENTIFIER) {
            scratch.or(ofIdentifiers);
        } else if (start == Start.UNPREFIXED) {
            scratch.or(ofUnprefixed);
        }
        candidates.and(scratch);
    }

    /** Returns the table as words, each with its length and a colon before it and a space after it. */
    String encoded() {
        StringBuilder text = new StringBuilder();
        for (Combination each : combinations) {
            List<String> words = new ArrayList<>(List.of(
                    Integer.toString(each.db()),
                    each.need().word(),
                    each.command(),
                    each.client(),
                    Integer.toString(each.keys().size())));
            each.keys().forEach(key -> words.add(key.encoded()));
            words.forEach(
                    word -> text.append(word.length()).append(':').append(word).append(' '));
        }
        return text.toString();
    }

    /** @throws IllegalArgumentException if the text is malformed */
    static List<Combination> decode(String text) {
        try {
            List<String> words = new ArrayList<>();
            for (int at = 0; at < text.length(); ) {
                int colon = text.indexOf(':', at);
                int end = colon + 1 + Integer.parseInt(text, at, colon, 10);
                words.add(text.substring(colon + 1, end));
                at = end + 1;
            }
            List<Combination> decoded = new ArrayList<>();
            for (int at = 0; at < words.size(); ) {
                int db = Objects.checkIndex(Integer.parseInt(words.get(at)), MAX_DATABASES);
                int end = at + 5 + Integer.parseInt(words.get(at + 4));
                List<NamePattern> keys = words.subList(at + 5, end).stream()
                        .map(NamePattern::decode)
                        .toList();
                decoded.add(
                        new Combination(db, Need.of(words.get(at + 1)), keys, words.get(at + 2), words.get(at + 3)));
                at = end;
            }
            return decoded;
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("malformed table of key combinations", e);
        }
    }
}
