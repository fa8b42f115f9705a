package dev.torc.store.hashing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A cluster's placement rules: groups of key prefixes and exact key names, each with one home slot. The groups of a
 * database never overlap, so a name matches at most one. Names have one character for each byte.
 *
 * <p>{@link #toString} is the form that the topology, CLUSTER SLOTS and backups carry; see docs/format/topology.md.
 * Methods throw {@link IllegalArgumentException} with a message for the operator.
 *
 * @param groups oldest first
 */
public record PlacementRules(List<Group> groups) {
    public static final PlacementRules NONE = new PlacementRules(List.of());

    /** Most groups of one database. A SCAN cursor has eight bits for a group, and a change may add one. */
    public static final int GROUPS_MAX = 250;

    public static final int NAME_MAX = 512;
    public static final int TEXT_MAX = 32 << 10;
    private static final int DATABASES_MAX = 1 << 15;

    private static final String IDENTIFIERS_FIELD = "i";

    /**
     * Key prefixes and exact key names, sorted and without duplicates. The empty prefix is the whole database.
     *
     * @param identifiers whether all names that begin with an {@linkplain Identifiers identifier} are included
     */
    public record Names(List<String> prefixes, List<String> keys, boolean identifiers) {
        public Names {
            prefixes = prefixes.stream().sorted().distinct().toList();
            keys = keys.stream().sorted().distinct().toList();
        }

        public Names(List<String> prefixes, List<String> keys) {
            this(prefixes, keys, false);
        }

        public boolean isEmpty() {
            return prefixes.isEmpty() && keys.isEmpty() && !identifiers;
        }

        /** Returns the arguments of TORC PLACEMENT ADD or REMOVE that follow the database. */
        public List<String> words() {
            List<String> words = new ArrayList<>(identifiers ? List.of("IDENTIFIERS") : List.of());
            prefixes.forEach(prefix -> words.addAll(List.of("PREFIX", prefix)));
            keys.forEach(key -> words.addAll(List.of("KEY", key)));
            return words;
        }

        Stream<String> all() {
            return Stream.concat(prefixes.stream(), keys.stream());
        }

        /** Whether all names that begin with a text are included. */
        private boolean hasPrefixOf(String name) {
            return prefixes.stream().anyMatch(name::startsWith) || identifiers && Identifiers.begin(name);
        }

        boolean covers(Names other) {
            return other.prefixes.stream().allMatch(this::hasPrefixOf)
                    && other.keys.stream().allMatch(key -> hasPrefixOf(key) || keys.contains(key))
                    && (!other.identifiers || identifiers || prefixes.contains(""));
        }

        private boolean overlaps(Names other) {
            return reaches(other) || other.reaches(this) || keys.stream().anyMatch(other.keys::contains);
        }

        private boolean reaches(Names other) {
            return other.all().anyMatch(this::hasPrefixOf)
                    || identifiers
                            && (other.identifiers || other.prefixes.stream().anyMatch(Identifiers::mayBegin));
        }

        private Names with(Names more) {
            return new Names(concat(prefixes, more.prefixes), concat(keys, more.keys), identifiers || more.identifiers);
        }

        private Names without(Names others) {
            return new Names(
                    minus(prefixes, others.prefixes), minus(keys, others.keys), identifiers && !others.identifiers);
        }

        private static List<String> concat(List<String> first, List<String> second) {
            return Stream.concat(first.stream(), second.stream()).toList();
        }

        private static List<String> minus(List<String> names, List<String> others) {
            return names.stream().filter(name -> !others.contains(name)).toList();
        }
    }

    /** The names that share a home slot in a database. */
    public record Group(int db, int slot, Names names) {
        public Group {
            if (db < 0 || db >= DATABASES_MAX || slot < 0 || slot >= Slots.COUNT || names.isEmpty()) {
                throw new IllegalArgumentException("placement rule for database " + db + " and slot " + slot
                        + " (expected: a database, a hash slot, and a prefix or key)");
            }
        }

        @Override
        public String toString() {
            StringJoiner text = new StringJoiner(",").add(db + "," + slot);
            if (names.identifiers) {
                text.add(IDENTIFIERS_FIELD);
            }
            names.prefixes.forEach(prefix -> text.add("p" + URLEncoder.encode(prefix, ISO_8859_1)));
            names.keys.forEach(key -> text.add("k" + URLEncoder.encode(key, ISO_8859_1)));
            return text.toString();
        }

        private static Group parse(String text) {
            List<String> fields = List.of(text.split(",", -1));
            if (fields.size() < 3 || !fields.stream().skip(2).allMatch(name -> name.matches("i|[pk].*"))) {
                throw new IllegalArgumentException("malformed placement rule '" + text + "'");
            }
            Names names = new Names(decode(fields, "p"), decode(fields, "k"), fields.contains(IDENTIFIERS_FIELD));
            return new Group(Integer.parseInt(fields.get(0)), Integer.parseInt(fields.get(1)), names);
        }

        private static List<String> decode(Collection<String> fields, String kind) {
            return fields.stream()
                    .filter(field -> field.startsWith(kind))
                    .map(field -> URLDecoder.decode(field.substring(1), ISO_8859_1))
                    .toList();
        }
    }

    public PlacementRules {
        groups = List.copyOf(groups);
    }

    /** Reads the result of {@link #toString}. */
    public static PlacementRules parse(String text) {
        return text.isEmpty()
                ? NONE
                : new PlacementRules(
                        Stream.of(text.split(";", -1)).map(Group::parse).toList());
    }

    public List<Group> of(int db) {
        return groups.stream().filter(group -> group.db == db).toList();
    }

    /**
     * Returns the rules in which all of these names share a home slot. Groups that they overlap are merged into the
     * oldest, which keeps its slot.
     */
    public PlacementRules with(int db, Names names) {
        if (names.all().anyMatch(name -> name.length() > NAME_MAX)) {
            throw new IllegalArgumentException("a prefix or key is too long (expected: up to " + NAME_MAX + " bytes)");
        }
        List<Group> merged = overlapping(db, names);
        Names all = merged.stream().map(Group::names).reduce(names, Names::with);
        List<Group> next = new ArrayList<>(groups);
        next.removeAll(merged);
        if (merged.isEmpty()) {
            next.add(new Group(db, freeSlot(db, names), all));
        } else {
            next.add(groups.indexOf(merged.getFirst()), new Group(db, merged.getFirst().slot, all));
        }
        PlacementRules rules = new PlacementRules(next);
        if (rules.of(db).size() > GROUPS_MAX || rules.toString().length() > TEXT_MAX) {
            throw new IllegalArgumentException("too many placement rules (expected: up to " + GROUPS_MAX
                    + " groups in a database, and " + TEXT_MAX + " bytes in all). Use fewer, shorter prefixes");
        }
        return rules;
    }

    /** Returns the groups that have a key in common with some names, oldest first. */
    public List<Group> overlapping(int db, Names names) {
        return of(db).stream().filter(group -> group.names.overlaps(names)).toList();
    }

    /** Starts at the hash slot of the first name, which spreads groups like keys. */
    private int freeSlot(int db, Names names) {
        String name = names.all().findFirst().orElse("");
        int first = Slots.ofLatin1(name.isEmpty() ? Integer.toString(db) : name);
        List<Integer> taken = of(db).stream().map(Group::slot).toList();
        return IntStream.range(first, first + Slots.COUNT)
                .map(slot -> slot % Slots.COUNT)
                .filter(slot -> !taken.contains(slot))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the rules in which a group lacks these names. Its other names stay together. */
    public PlacementRules without(Group group, Names names) {
        List<Group> next = new ArrayList<>(groups);
        Names rest = group.names.without(names);
        if (rest.isEmpty()) {
            next.remove(group);
        } else {
            next.set(groups.indexOf(group), new Group(group.db, group.slot, rest));
        }
        return new PlacementRules(next);
    }

    /** Chooses among the prefixes and keys of rules. */
    @FunctionalInterface
    public interface Filter {
        boolean keeps(int db, String name, boolean isPrefix);
    }

    /** Returns the rules with only some of their prefixes and keys. The class of identifiers reveals no name. */
    PlacementRules only(Filter filter) {
        List<Group> kept = new ArrayList<>();
        for (Group group : groups) {
            Names names = new Names(
                    group.names.prefixes.stream()
                            .filter(name -> filter.keeps(group.db, name, true))
                            .toList(),
                    group.names.keys.stream()
                            .filter(name -> filter.keeps(group.db, name, false))
                            .toList(),
                    group.names.identifiers);
            if (!names.isEmpty()) {
                kept.add(new Group(group.db, group.slot, names));
            }
        }
        return new PlacementRules(kept);
    }

    @Override
    public String toString() {
        return groups.stream().map(Group::toString).collect(Collectors.joining(";"));
    }
}
