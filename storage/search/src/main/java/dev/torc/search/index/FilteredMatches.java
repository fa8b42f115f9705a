package dev.torc.search.index;

import dev.torc.search.document.Value;
import dev.torc.search.schema.Field;
import java.util.PrimitiveIterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/** The live entries that pass a filter, in the order of their numbers or of a field. */
final class FilteredMatches implements Matches {
    private final IndexSearch search;
    private final RoaringBitmap candidates;
    private final boolean areTermsCurrent;
    private final IntIterator byNumber;
    private PrimitiveIterator.@Nullable OfInt byField;

    /** The candidates that {@link #byField} has given. */
    private final RoaringBitmap passed = new RoaringBitmap();

    private int current = DocumentTable.NONE;

    /** @param areTermsCurrent whether the terms of all candidates tell their order */
    FilteredMatches(IndexSearch search, RoaringBitmap candidates, boolean areTermsCurrent) {
        this.search = search;
        this.candidates = candidates;
        this.areTermsCurrent = areTermsCurrent;
        this.byNumber = candidates.getIntIterator();
    }

    @Override
    public boolean orderBy(Field field, boolean isAscending) {
        if (areTermsCurrent) {
            byField = search.contents().terms().inOrder(field, isAscending, candidates, search.deadline());
        }
        return byField != null;
    }

    @Override
    public boolean next() {
        PrimitiveIterator.OfInt ordered = byField;
        while (ordered == null ? byNumber.hasNext() : ordered.hasNext()) {
            current = ordered == null ? byNumber.next() : ordered.nextInt();
            if ((ordered == null || passed.checkedAdd(current)) && search.lives(current)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public String key() {
        return search.contents().documents().name(current);
    }

    @Override
    public float distance(String alias) {
        return search.distance(alias, current);
    }

    @Override
    public <T> @Nullable T read(Function<Value, T> reader) {
        return search.read(current, reader);
    }

    @Override
    public long skipRest() {
        byField = null;
        boolean hasPassedAny = !passed.isEmpty();
        long count = 0;
        while (byNumber.hasNext()) {
            int number = byNumber.next();
            if (!(hasPassedAny && passed.contains(number)) && search.lives(number)) {
                count++;
            }
        }
        return count;
    }
}
