package dev.torc.search.query;

import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;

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

    /**
     * Returns a query in which the words of each intersection must stand near each other.
     *
     * @param slop -1 for any distance
     */
    static Query withSlop(Query query, int slop, boolean isInOrder) {
        if (slop < 0 && !isInOrder) {
            return query;
        }
        return switch (query) {
            case Query.Not not -> new Query.Not(withSlop(not.part(), slop, isInOrder));
            case Query.Or or -> or(or.parts().stream().map(part -> withSlop(part, slop, isInOrder)).toList());
            case Query.And and -> intersectionWithSlop(and.parts(), slop, isInOrder);
            default -> query;
        };
    }

    private static Query intersectionWithSlop(List<Query> parts, int slop, boolean isInOrder) {
        boolean hasSeveralTexts = parts.stream().filter(Queries::hasPositions).count() > 1;
        List<Query.Word> words = new ArrayList<>();
        List<Query> others = new ArrayList<>();
        for (Query part : parts) {
            if (!hasSeveralTexts || !hasPositions(part)) {
                others.add(withSlop(part, slop, isInOrder));
            } else if (part instanceof Query.Word word
                    && (words.isEmpty() || word.fields().equals(words.getFirst().fields()))) {
                words.add(word);
            } else {
                throw SearchException.unsupported("SLOP and INORDER between groups, phrases or different fields");
            }
        }
        if (!words.isEmpty()) {
            others.add(phrase(words, slop < 0 ? Integer.MAX_VALUE : slop, isInOrder));
        }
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
