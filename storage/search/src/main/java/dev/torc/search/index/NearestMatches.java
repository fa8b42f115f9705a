package dev.torc.search.index;

import dev.torc.search.document.Value;
import dev.torc.search.query.Selection.Nearest;
import dev.torc.search.schema.Field;
import dev.torc.search.vector.VectorIndex.Neighbour;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** The live entries of a KNN clause, the nearest first. For each one that ends before it is read, it finds another. */
final class NearestMatches implements Matches {
    private final IndexSearch search;
    private final Nearest clause;
    private final RoaringBitmap candidates;
    private final Function<Value, Float> measure;
    private final Deque<Neighbour> ahead = new ArrayDeque<>();

    /** The documents that the vector index has given so far. */
    private final RoaringBitmap given = new RoaringBitmap();

    /** How many more entries are wanted than those {@link #ahead}. */
    private int missing;

    private boolean isExhausted;
    private Neighbour current = new Neighbour(DocumentTable.NONE, Float.NaN);
    private boolean hasCurrentEnded;

    NearestMatches(IndexSearch search, Nearest clause, RoaringBitmap candidates) {
        this.search = search;
        this.clause = clause;
        this.candidates = candidates;
        this.measure = IndexSearch.measure(clause.field(), clause.vector());
        this.missing = Math.min(clause.count(), candidates.getCardinality());
    }

    @Override
    public boolean orderBy(Field field, boolean isAscending) {
        return false;
    }

    @Override
    public boolean next() {
        if (ahead.isEmpty() && missing > 0 && !isExhausted) {
            findMissing();
        }
        if (ahead.isEmpty()) {
            return false;
        }
        current = ahead.remove();
        hasCurrentEnded = false;
        return true;
    }

    private void findMissing() {
        RoaringBitmap among = search.unlessAll(candidates);
        List<Neighbour> found = search.contents()
                .vectorsOf(clause.field())
                .nearest(clause.vector(), missing, clause.breadth(), among, this::judge, search.deadline());
        isExhausted = found.size() < missing;
        missing = 0;
        ahead.addAll(found);
        found.forEach(each -> given.add(each.document()));
    }

    private float judge(int number) {
        return given.contains(number) ? Float.NaN : IndexSearch.orNaN(search.read(number, measure));
    }

    @Override
    public String key() {
        return search.contents().documents().name(current.document());
    }

    @Override
    public float distance(String alias) {
        return alias.equals(clause.alias()) ? current.distance() : search.distance(alias, current.document());
    }

    @Override
    public <T> @Nullable T read(Function<Value, T> reader) {
        T result = search.read(current.document(), value -> hasSameDistance(value) ? reader.apply(value) : null);
        if (result == null && !hasCurrentEnded) {
            hasCurrentEnded = true;
            missing++;
        }
        return result;
    }

    private boolean hasSameDistance(Value value) {
        return !search.mayDiffer(current.document()) || Float.compare(measure.apply(value), current.distance()) == 0;
    }

    @Override
    public long skipRest() {
        long count = 0;
        while (next()) {
            count++;
        }
        return count;
    }
}
