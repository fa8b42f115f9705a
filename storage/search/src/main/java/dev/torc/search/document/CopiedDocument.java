package dev.torc.search.document;

import dev.torc.search.schema.Field;
import dev.torc.search.schema.Field.Flag;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Numbers;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SearchException;
import dev.torc.search.text.Tokenizer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The values that were copied out of an entry. */
final class CopiedDocument implements Document {
    private static final long GOLDEN_RATIO = 0x9E37_79B9_7F4A_7C15L;

    private final Schema schema;

    /**
     * By field: an array of strings, numbers, places or a vector's floats. Null means that the field is missing, and
     * any other object that it is there without a value.
     */
    private final @Nullable Object[] values;

    CopiedDocument(Schema schema, @Nullable Object[] values) {
        this.schema = schema;
        this.values = values;
    }

    /** Returns the error for a value that does not fit its field. */
    static SearchException invalid(Field field, String expected) {
        return new SearchException(
                "Invalid value of field `" + Latin1.quoted(field.name()) + "` (expected: " + expected + ")");
    }

    static SearchException invalidVector(Field field) {
        FieldType.Vector type = (FieldType.Vector) field.type();
        return invalid(field, "a finite vector with DIM " + type.dimensions() + " and TYPE " + type.element());
    }

    /** Reads a longitude and a latitude, with a comma or a space between them. */
    static long place(Field field, String text) {
        int gap = text.indexOf(',') >= 0 ? text.indexOf(',') : text.indexOf(' ');
        if (gap >= 0) {
            double longitude = Numbers.parse(text.substring(0, gap).trim());
            double latitude = Numbers.parse(text.substring(gap + 1).trim());
            if (Place.isValid(longitude, latitude)) {
                return Place.of(longitude, latitude);
            }
        }
        throw invalid(field, "longitude,latitude");
    }

    @Override
    public boolean has(Field field) {
        return values[field.number()] != null;
    }

    private String[] strings(Field field) {
        return values[field.number()] instanceof String[] strings ? strings : new String[0];
    }

    @Override
    public List<String> tags(Field field) {
        List<String> tags = new ArrayList<>();
        for (String value : strings(field)) {
            tags.addAll(Tokenizer.tags(value, field));
        }
        return tags;
    }

    @Override
    public double[] numbers(Field field) {
        return values[field.number()] instanceof double[] numbers ? numbers : new double[0];
    }

    @Override
    public long[] places(Field field) {
        return values[field.number()] instanceof long[] places ? places : new long[0];
    }

    @Override
    public List<String> words(Field field) {
        List<String> words = new ArrayList<>();
        passages(field).forEach(words::addAll);
        return words;
    }

    @Override
    public List<List<String>> passages(Field field) {
        List<List<String>> passages = new ArrayList<>();
        for (String text : strings(field)) {
            boolean isEmptyWord = text.isEmpty() && field.has(Flag.INDEXEMPTY);
            passages.add(isEmptyWord ? List.of("") : Tokenizer.words(text, schema.stopWords()));
        }
        return passages;
    }

    @Override
    public float @Nullable [] vector(Field field) {
        return values[field.number()] instanceof float[] vector ? vector : null;
    }

    @Override
    public long digest(Field field, long seed) {
        long hash = mix(seed, has(field) ? 1 : 2);
        for (String text : strings(field)) {
            hash = mix(hash, text.length());
            for (int i = 0; i < text.length(); i++) {
                hash = mix(hash, text.charAt(i));
            }
        }
        for (double number : numbers(field)) {
            hash = mix(hash, Double.doubleToRawLongBits(number));
        }
        for (long place : places(field)) {
            hash = mix(hash, place);
        }
        if (values[field.number()] instanceof float[] vector) {
            for (float number : vector) {
                hash = mix(hash, Float.floatToRawIntBits(number));
            }
        }
        return hash;
    }

    /** Folds a product of 128 bits, so that the effect of a changed bit depends on the seed. */
    private static long mix(long hash, long value) {
        long factor = (hash + GOLDEN_RATIO) ^ value;
        return (factor * GOLDEN_RATIO) ^ Math.unsignedMultiplyHigh(factor, GOLDEN_RATIO);
    }
}
