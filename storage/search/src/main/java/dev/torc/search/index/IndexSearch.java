package dev.torc.search.index;

import dev.torc.search.document.Document;
import dev.torc.search.document.Value;
import dev.torc.search.query.Matcher;
import dev.torc.search.query.Query;
import dev.torc.search.query.Selection;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.SearchException;
import dev.torc.search.vector.VectorIndex.Judge;
import dev.torc.search.vector.VectorIndex.Neighbour;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Finds the candidates of one search, and checks them against the store. One thread, which holds the read lock. */
final class IndexSearch {
    /** What a look-up in the store costs, in the steps of a {@link Deadline}. */
    private static final int LOOK_UP_STEPS = 128;

    private final Generation generation;
    private final Contents contents;
    private final DocumentTable documents;
    private final Selection selection;
    private final Scope scope;
    private final Deadline deadline;
    private final EntryReader entries;
    private final Matcher matcher;
    private final Key key = new Key();

    /** The VECTOR_RANGE clauses of the filter that have an alias. */
    private final List<Query.Near> namedRanges = new ArrayList<>();

    /** For each of their aliases, the distances of the documents within the range. */
    private final Map<String, Map<Integer, Float>> distances = new HashMap<>();

    /** The documents whose terms may be out of date. The store alone decides whether they match. */
    private final RoaringBitmap doubtful = new RoaringBitmap();

    /** Whether every entry must be looked up to tell that it lives. */
    private final boolean doubtsAll;

    /** The time of the last look-up. */
    private long nowMs;

    IndexSearch(Generation generation, Selection selection, Scope scope) {
        this.generation = generation;
        this.contents = generation.contents();
        this.documents = contents.documents();
        this.selection = selection;
        this.scope = scope;
        this.deadline = scope.deadline();
        this.entries = new EntryReader(generation.host().keyspace(), generation.schema());
        this.matcher = new Matcher(generation.schema(), deadline);
        this.doubtsAll = entries.mayEndUnreported();
        this.nowMs = generation.host().nowMs();
        Query.forEachNamedRange(selection.filter(), namedRanges::add);
    }

    Contents contents() {
        return contents;
    }

    Deadline deadline() {
        return deadline;
    }

    // ---- candidates

    Matches matches() {
        RoaringBitmap stale = documents.withExpiredFields(nowMs, deadline);
        RoaringBitmap current = stale.isEmpty() ? documents.live() : RoaringBitmap.andNot(documents.live(), stale);
        RoaringBitmap found = contents.terms().find(selection.filter(), current, this::decide, deadline);
        doubtful.or(stale);
        if (!doubtful.isEmpty()) {
            found = RoaringBitmap.andNot(found, doubtful);
            found.or(filter(doubtful, number -> read(number, _ -> true) != null));
        }
        return selection.nearest() instanceof Selection.Nearest nearest
                ? new NearestMatches(this, nearest, found)
                : new FilteredMatches(this, found, stale.isEmpty());
    }

    /** Returns the candidates that meet a condition which the terms cannot decide. */
    private RoaringBitmap decide(Query leaf, RoaringBitmap candidates) {
        if (leaf instanceof Query.Near near) {
            return within(near, candidates);
        }
        return filter(candidates, number -> {
            Document document = readForLeaf(number, IndexSearch::documentOf);
            return document != null && matcher.matches(leaf, document);
        });
    }

    /** Reads an entry for one condition. If it has changed or ended, that cannot be mixed with what its terms say. */
    private <T> @Nullable T readForLeaf(int number, Function<Value, ? extends @Nullable T> reader) {
        if (!isInScope(number)) {
            return null;
        }
        T result = lookUp(number, reader);
        if (mayDiffer(number)) {
            doubtful.add(number);
        }
        return result;
    }

    private RoaringBitmap filter(RoaringBitmap numbers, IntPredicate test) {
        RoaringBitmap passed = new RoaringBitmap();
        for (IntIterator each = numbers.getIntIterator(); each.hasNext(); ) {
            int number = each.next();
            if (test.test(number)) {
                passed.add(number);
            }
        }
        return passed;
    }

    private RoaringBitmap within(Query.Near near, RoaringBitmap candidates) {
        Function<Value, Float> measure = measure(near.field(), near.vector());
        Judge judge = number -> orNaN(readForLeaf(number, measure));
        RoaringBitmap found = new RoaringBitmap();
        for (Neighbour each : contents.vectorsOf(near.field())
                .within(near.vector(), near.radius(), near.epsilon(), unlessAll(candidates), judge, deadline)) {
            found.add(each.document());
            remember(near, each.document(), each.distance());
        }
        return found;
    }

    /** Returns the numbers, or null if they are those of all documents. */
    @Nullable RoaringBitmap unlessAll(RoaringBitmap numbers) {
        return numbers.getCardinality() == documents.size() ? null : numbers;
    }

    // ---- distances

    /** Returns a function that tells how far a value's vector is from another one: NaN if it has none. */
    static Function<Value, Float> measure(Field field, float[] from) {
        FieldType.Vector type = (FieldType.Vector) field.type();
        float[] stored = new float[type.dimensions()];
        return value -> value.vector(field, stored) ? type.metric().distance(from, stored) : Float.NaN;
    }

    static float orNaN(@Nullable Float distance) {
        return distance == null ? Float.NaN : distance;
    }

    private void remember(Query.Near near, int number, float distance) {
        if (near.alias() instanceof String alias) {
            distances.computeIfAbsent(alias, _ -> new HashMap<>()).put(number, distance);
        }
    }

    /** Returns a document's distance under the alias of a VECTOR_RANGE clause, or NaN. */
    float distance(String alias, int number) {
        return orNaN(distances.getOrDefault(alias, Map.of()).get(number));
    }

    // ---- checks against the store

    /** Returns whether the search may find a document, and its entry lives. Mostly the table alone can tell. */
    boolean lives(int number) {
        if (!isInScope(number)) {
            return false;
        }
        if (documents.expireAtMs(number) < nowMs) {
            return documents.hasExpiringFields(number) && read(number, _ -> true) != null;
        }
        if (!doubtsAll && !documents.hasTags(number)) {
            return true;
        }
        deadline.spend(LOOK_UP_STEPS);
        return entries.lives(documents.key(number, key), nowMs);
    }

    private boolean isInScope(int number) {
        deadline.spend(1);
        if (scope.slots() instanceof Scope.Owned owned
                && !owned.test(Hasher.slot(documents.hash(number)), () -> documents.name(number))) {
            return false;
        }
        Predicate<String> keys = scope.keys();
        if (keys == null) {
            return true;
        }
        deadline.spend(LOOK_UP_STEPS);
        return keys.test(documents.name(number));
    }

    /**
     * Reads a document's entry. Returns null if the search may not find it, it has ended, or it fails the filter now.
     */
    <T> @Nullable T read(int number, Function<Value, ? extends @Nullable T> reader) {
        return isInScope(number)
                ? lookUp(number, value -> !mayDiffer(number) || passesAgain(number, value) ? reader.apply(value) : null)
                : null;
    }

    private <T> @Nullable T lookUp(int number, Function<Value, ? extends @Nullable T> reader) {
        int ssdReads = entries.ssdReads();
        nowMs = generation.host().nowMs();
        T result = entries.read(documents.key(number, key), nowMs, (_, _, value) -> reader.apply(value));
        deadline.spend(LOOK_UP_STEPS);
        if (entries.ssdReads() != ssdReads) {
            deadline.check();
        }
        return result;
    }

    /** Returns whether an entry may have differed from its document when it was last looked up. */
    boolean mayDiffer(int number) {
        int partition =
                generation.host().keyspace().partitionOf(documents.hash(number)).number();
        return documents.expireAtMs(number) < nowMs
                || generation.backlog().of(partition).hasWork();
    }

    private boolean passesAgain(int number, Value value) {
        Document document = documentOf(value);
        if (document == null || !matcher.matches(selection.filter(), document)) {
            return false;
        }
        for (Query.Near near : namedRanges) {
            float distance = measure(near.field(), near.vector()).apply(value);
            remember(near, number, distance <= near.radius() ? distance : Float.NaN);
        }
        return true;
    }

    /** Returns null for a value that does not belong into the index. */
    private static @Nullable Document documentOf(Value value) {
        try {
            return value.document();
        } catch (SearchException e) {
            return null;
        }
    }
}
