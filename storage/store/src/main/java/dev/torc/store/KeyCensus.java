package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.Evictor;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the keys and key prefixes that use most of the memory of one {@link KeyClass} other than cache entries. Large
 * keys are measured, and the rest is estimated from a sample whose size does not depend on the number of keys.
 *
 * <p>One thread calls {@link #step} until it returns false. Each step locks one partition.
 */
public final class KeyCensus {
    /**
     * @param name a key, or a prefix followed by {@code *}. It is shortened, and bytes other than printable ASCII are
     *     written as {@code %XX}
     */
    public record Group(int db, String name, long bytes) {
        private static final Pattern FIRST_WORD = Pattern.compile("([:_./{}-]*[A-Za-z]{1,20}([:_./{}-]|\\*?$))?");

        /** Returns the name's first word, such as {@code cart:*}. Any later word may identify a user. */
        public String firstWord() {
            Matcher word = FIRST_WORD.matcher(name);
            return !word.lookingAt() || word.end() == name.length() ? name : word.group() + "*";
        }
    }

    private record Name(int db, String text) {
        /** Returns the next shorter prefix, which is this one if it is the shortest. */
        Name parent() {
            Matcher shorter = PARENT.matcher(text);
            return shorter.lookingAt() ? new Name(db, shorter.group() + "*") : this;
        }
    }

    private static final int SEGMENTS = 8;
    private static final int RECORDS_PER_SEGMENT = 32;
    private static final int NAME_BYTES = 64;
    private static final int GROUPS = 3;

    /** A key or prefix with this fraction of its class's bytes is named. A smaller one counts under its prefix. */
    private static final double NAMED_SHARE = 0.1;

    /** Databases with a smaller fraction of the partition's bytes are skipped, and smaller groups are not reported. */
    private static final double NEGLIGIBLE_SHARE = 0.02;

    /** Up to the last separator, or else up to the first digit. */
    private static final Pattern PREFIX = Pattern.compile(".*[:_./-]|\\D*", Pattern.DOTALL);

    /** A prefix without its last segment, or else up to its first digit. */
    private static final Pattern PARENT = Pattern.compile(".*[:_./-](?=..)|\\D*(?=\\d)", Pattern.DOTALL);

    private final Keyspace keyspace;
    private final KeyClass keyClass;
    private final long classBytes;
    private final LongSupplier random;
    private final Map<Name, Long> bytesByName = new HashMap<>();
    private int next;

    public KeyCensus(Keyspace keyspace, KeyClass keyClass, LongSupplier random) {
        this.keyspace = keyspace;
        this.keyClass = keyClass;
        this.classBytes = keyspace.sum(partition -> partition.classes.total.bytes(keyClass));
        this.random = random;
    }

    /** Examines the next partition, and returns whether more are left. */
    public boolean step() {
        Partition partition = keyspace.partition(next++);
        partition.runLocked(() -> {
            double negligible = NEGLIGIBLE_SHARE * partition.classes.total.bytes(keyClass);
            for (int db = 0; db < keyspace.hidden(); db++) {
                if (partition.index(db) instanceof Index index && index.classes.bytes(keyClass) > negligible) {
                    examine(partition, db, index);
                }
            }
        });
        return next < keyspace.partitions();
    }

    /** Returns the largest groups, the largest first. */
    public List<Group> largest() {
        return merged().entrySet().stream()
                .map(each -> new Group(each.getKey().db, escaped(each.getKey().text), each.getValue()))
                .filter(group -> group.bytes >= NEGLIGIBLE_SHARE * classBytes)
                .sorted(Comparator.comparingLong(Group::bytes).reversed())
                .limit(GROUPS)
                .toList();
    }

    /** Merges small groups into shorter prefixes, so that any part of a name may be an identifier. */
    private Map<Name, Long> merged() {
        Map<Name, Long> merged = new HashMap<>();
        TreeMap<Name, Long> open = new TreeMap<>(Comparator.<Name>comparingInt(name -> name.text.length())
                .thenComparing(Name::text)
                .thenComparingInt(Name::db));
        open.putAll(bytesByName);
        while (open.pollLastEntry() instanceof Map.Entry<Name, Long> longest) {
            Name name = longest.getKey();
            if (longest.getValue() >= NAMED_SHARE * classBytes || name.parent().equals(name)) {
                merged.put(name, longest.getValue());
            } else {
                open.merge(name.parent(), longest.getValue(), Long::sum);
            }
        }
        return merged;
    }

    private void examine(Partition partition, int db, Index index) {
        ClassLedger classes = partition.classes;
        long[] large = Arrays.stream(classes.largest.hashes(db))
                .map(index::recordWithHash)
                .filter(record -> record != 0 && classes.of(db, record) == keyClass)
                .sorted()
                .toArray();
        long rest = index.classes.bytes(keyClass);
        for (long record : large) {
            long bytes = classes.bytes(record);
            bytesByName.merge(name(db, record, bytes >= NAMED_SHARE * classBytes), bytes, Long::sum);
            rest -= bytes;
        }
        Map<Name, Long> sample = new HashMap<>();
        for (int i = 0; i < SEGMENTS; i++) {
            long hash = index.firstHash() | random.getAsLong() >>> keyspace.partitionBits();
            long segment = index.segmentAt(index.segments().sample(hash));
            if (segment != 0) {
                sample(classes, db, segment, large, sample);
            }
        }
        double scale = (double) rest
                / sample.values().stream().mapToLong(Long::longValue).sum();
        sample.forEach((name, bytes) -> bytesByName.merge(name, (long) (bytes * scale), Long::sum));
    }

    private void sample(ClassLedger classes, int db, long segment, long[] large, Map<Name, Long> sample) {
        int read = 0;
        long end = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < end && read < RECORDS_PER_SEGMENT; slot += 8) {
            long value = Memory.getLong(slot);
            if (value != 0 && !Evictor.isVolatile(Index.state(value))) {
                read++;
                long record = Index.record(value);
                if (classes.of(db, record) == keyClass && Arrays.binarySearch(large, record) < 0) {
                    sample.merge(name(db, record, false), classes.bytes(record), Long::sum);
                }
            }
        }
    }

    private static Name name(int db, long record, boolean isExact) {
        long layout = Record.layout(record);
        int length = Record.keyLength(layout);
        String key = Memory.toLatin1(Record.keyAddress(record, layout), Math.min(length, NAME_BYTES));
        if (isExact) {
            return new Name(db, length > NAME_BYTES ? key + "*" : key);
        }
        Matcher prefix = PREFIX.matcher(key);
        return new Name(db, (prefix.lookingAt() ? prefix.group() : "") + "*");
    }

    /** Clients split INFO's values at commas and equals signs, and some interpret backslashes. */
    private static String escaped(String name) {
        StringBuilder text = new StringBuilder();
        name.chars()
                .forEach(c -> text.append(
                        c > ' ' && c < 0x7F && "%,=\\\"".indexOf(c) < 0
                                ? Character.toString(c)
                                : "%%%02X".formatted(c)));
        return text.toString();
    }
}
