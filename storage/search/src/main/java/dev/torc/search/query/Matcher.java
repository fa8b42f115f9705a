package dev.torc.search.query;

import dev.torc.search.document.Document;
import dev.torc.search.document.Place;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Schema;
import dev.torc.search.text.Stemmer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells whether one document matches a query. This is what a query means; an index must find the same. One thread. */
public final class Matcher {
    private static final int NOWHERE = -1;

    /** What it costs to split off a word and to stem it, in the steps of a {@link Deadline}. */
    private static final int WORD_STEPS = 32;

    private final Stemmer stemmer;
    private final Deadline deadline;

    public Matcher(Schema schema, Deadline deadline) {
        this.stemmer = new Stemmer(schema.language());
        this.deadline = deadline;
    }

    public boolean matches(Query query, Document document) {
        return switch (query) {
            case Query.And and -> !hasPart(and.parts(), document, false);
            case Query.Or or -> hasPart(or.parts(), document, true);
            case Query.Not not -> !matches(not.part(), document);
            case Query.Missing missing -> !document.has(missing.field());
            case Query.Tag tag -> {
                List<String> tags = document.tags(tag.field());
                deadline.spend(WORD_STEPS * tags.size());
                yield tags.stream().anyMatch(own -> isSpelled(own, tag.tag(), tag.isPrefix()));
            }
            case Query.Range range ->
                Arrays.stream(document.numbers(range.field()))
                        .anyMatch(own -> own >= range.min() && own <= range.max());
            case Query.Circle circle ->
                Arrays.stream(document.places(circle.field()))
                        .anyMatch(own -> Place.metresBetween(own, circle.centre()) <= circle.metres());
            case Query.Word word -> hasPhrase(new Query.Phrase(List.of(word), 0, true), document);
            case Query.Phrase phrase -> hasPhrase(phrase, document);
            case Query.Near near -> {
                float[] own = document.vector(near.field());
                FieldType.Vector type = (FieldType.Vector) near.field().type();
                yield own != null && type.metric().distance(near.vector(), own) <= near.radius();
            }
        };
    }

    private boolean hasPart(List<Query> parts, Document document, boolean thatMatches) {
        for (Query part : parts) {
            deadline.spend(WORD_STEPS);
            if (matches(part, document) == thatMatches) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSpelled(String own, String wanted, boolean isPrefix) {
        return isPrefix ? own.startsWith(wanted) : own.equals(wanted);
    }

    /** All words of a phrase have the same fields, and must stand in one value of one of them. */
    private boolean hasPhrase(Query.Phrase phrase, Document document) {
        boolean hasStems = phrase.words().stream().anyMatch(word -> word.stem() != null);
        for (Field field : phrase.words().getFirst().fields()) {
            for (List<String> passage : document.passages(field)) {
                deadline.spend(WORD_STEPS * passage.size());
                if (hasPhrase(phrase, passage, hasStems && !field.has(Flag.NOSTEM))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasPhrase(Query.Phrase phrase, List<String> passage, boolean usesStems) {
        List<Query.Word> words = phrase.words();
        int last = words.size() - 1;
        // In order: the latest start of the phrase up to each word. Otherwise: the latest position of each word.
        int[] starts = new int[words.size()];
        Arrays.fill(starts, NOWHERE);
        for (int position = 0; position < passage.size(); position++) {
            String own = passage.get(position);
            String stem = usesStems ? stemmer.stem(own) : null;
            int earliest = position;
            for (int i = last; i >= 0; i--) {
                if (isWord(words.get(i), own, stem)) {
                    starts[i] = phrase.isInOrder() && i > 0 ? starts[i - 1] : position;
                }
                earliest = Math.min(earliest, starts[i]);
            }
            if (earliest != NOWHERE && position - earliest - last <= phrase.slop()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWord(Query.Word word, String own, @Nullable String ownStem) {
        return isSpelled(own, word.word(), word.isPrefix())
                || (ownStem != null && (own.equals(word.stem()) || ownStem.equals(word.stem())));
    }
}
