package dev.torc.search.terms;

import dev.torc.search.document.Document;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Schema;
import dev.torc.search.terms.Term.Kind;
import dev.torc.search.text.Stemmer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;

/** The terms of one document. Finding them is most of the work of indexing a text, and needs no lock. */
public final class Terms {
    final List<byte[]> all = new ArrayList<>();

    /** The numeric fields in which the document has more than one number. */
    final BitSet fieldsWithSeveral = new BitSet();

    private Terms() {}

    public static Terms of(Schema schema, Document document, Stemmer stemmer) {
        Terms terms = new Terms();
        for (Field field : schema.fields()) {
            if (!document.has(field)) {
                if (field.has(Field.Flag.INDEXMISSING)) {
                    terms.all.add(Term.missing(field));
                }
            } else if (!field.has(Field.Flag.NOINDEX)) {
                terms.add(field, document, stemmer);
            }
        }
        return terms;
    }

    private void add(Field field, Document document, Stemmer stemmer) {
        switch (field.type()) {
            case FieldType.Tag _ -> document.tags(field).forEach(tag -> all.add(Term.text(field, Kind.VALUE, tag)));
            case FieldType.Text _ -> new HashSet<>(document.words(field)).forEach(word -> add(field, word, stemmer));
            case FieldType.Numeric _ -> {
                double[] numbers = document.numbers(field);
                fieldsWithSeveral.set(field.number(), numbers.length > 1);
                for (double number : numbers) {
                    all.add(Term.number(field, number));
                }
            }
            case FieldType.Geo _ -> {
                for (long place : document.places(field)) {
                    all.add(Term.place(field, place));
                }
            }
            case FieldType.Vector _ -> {}
        }
    }

    private void add(Field field, String word, Stemmer stemmer) {
        all.add(Term.text(field, Kind.VALUE, word));
        String stem = field.has(Field.Flag.NOSTEM) ? word : stemmer.stem(word);
        if (!stem.equals(word)) {
            all.add(Term.text(field, Kind.STEM, stem));
        }
    }
}
