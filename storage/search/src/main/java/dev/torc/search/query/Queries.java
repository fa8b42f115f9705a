package dev.torc.search.query;

import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Combines queries. */
final class Queries {
    private Queries() {}

    static Query and(List<Query> parts) {
        List<Query> flat = new ArrayList<>();
        for (Query part : parts) {
            flat.addAll(part instanceof Query.And and ? and.parts() : List.of(part));
        }
        return flat.size() == 1 ? flat.getFirst() : new Query.And(List.copyOf(flat));
    }

    static Query or(List<Query> parts) {
        List<Query> flat = new ArrayList<>();
        for (Query part : parts) {
            flat.addAll(part instanceof Query.Or or ? or.parts() : List.of(part));
        }
        return flat.size() == 1 ? flat.getFirst() : new Query.Or(List.copyOf(flat));
    }

    static Query phrase(List<Query.Word> words, int slop, boolean isInOrder) {
        if (words.size() > QueryParser.PHRASE_MAX) {
            throw new SearchException("ERR phrase too long (expected: at most " + QueryParser.PHRASE_MAX + " words)");
        }
        return words.size() == 1 ? words.getFirst() : new Query.Phrase(List.copyOf(words), slop, isInOrder);
    }

    /** Applies {@link #withSlop} to each intersection in a query. */
    static Query withSlopThroughout(Query query, int slop, boolean isInOrder) {
        UnaryOperator<List<Query>> each = parts -> parts.stream()
                .map(part -> withSlopThroughout(part, slop, isInOrder))
                .toList();
        return switch (query) {
            case Query.Not not -> new Query.Not(withSlopThroughout(not.part(), slop, isInOrder));
            case Query.Or or -> new Query.Or(each.apply(or.parts()));
            case Query.And and -> withSlop(new Query.And(each.apply(and.parts())), slop, isInOrder);
            default -> query;
        };
    }

    /**
     * Returns an intersection whose words must stand near each other.
     *
     * @param slop -1 for any distance
     */
    static Query withSlop(Query.And intersection, int slop, boolean isInOrder) {
        List<Query> parts = intersection.parts();
        if ((slop < 0 && !isInOrder)
                || parts.stream().filter(Queries::hasPositions).count() < 2) {
            return intersection;
        }
        List<Query.Word> words = new ArrayList<>();
        List<Query> others = new ArrayList<>();
        for (Query part : parts) {
            if (!hasPositions(part)) {
                others.add(part);
            } else if (part instanceof Query.Word word
                    && (words.isEmpty() || word.fields().equals(words.getFirst().fields()))) {
                words.add(word);
            } else {
                throw SearchException.unsupported("SLOP and INORDER between groups, phrases or different fields");
            }
        }
        others.add(phrase(words, slop < 0 ? Integer.MAX_VALUE : slop, isInOrder));
        return and(others);
    }

    private static boolean hasPositions(Query query) {
        return switch (query) {
            case Query.Word _, Query.Phrase _ -> true;
            case Query.And and -> and.parts().stream().anyMatch(Queries::hasPositions);
            case Query.Or or -> or.parts().stream().anyMatch(Queries::hasPositions);
            default -> false;
        };
    }
}
