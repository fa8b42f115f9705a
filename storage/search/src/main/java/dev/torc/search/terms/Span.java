package dev.torc.search.terms;

import dev.torc.search.document.Place;
import dev.torc.search.query.Query;
import dev.torc.search.schema.Field;
import dev.torc.search.terms.Term.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Neighbouring postings: those whose beginning lies between two keys of the same length, and that pass a filter. */
record Span(byte[] low, byte[] high, Filter filter) {
    private static final Filter ANY = (_, _) -> true;

    /** Degrees by which the box around a circle is wider, so that no rounding loses a place. */
    private static final double MARGIN = 1e-5;

    @FunctionalInterface
    interface Filter {
        /** @param posting begins with a term of so many bytes */
        boolean accepts(byte[] posting, int termLength);
    }

    /** Returns -1 for a posting before this span, 1 for one behind it, and otherwise 0. */
    int sideOf(byte[] posting, int length) {
        int compared = Math.min(length, low.length);
        if (Arrays.compareUnsigned(posting, 0, compared, low, 0, low.length) < 0) {
            return -1;
        }
        return Arrays.compareUnsigned(posting, 0, compared, high, 0, high.length) > 0 ? 1 : 0;
    }

    /** Returns the spans with the documents that match a condition on terms. A long prefix finds too many. */
    static List<Span> of(Query condition) {
        return switch (condition) {
            case Query.Missing(Field field) -> List.of(exactly(Term.missing(field)));
            case Query.Tag(Field field, String tag, boolean isPrefix) -> List.of(text(field, tag, isPrefix));
            case Query.Range(Field field, double min, double max) ->
                min <= max ? List.of(numbers(field, min, max)) : List.of();
            case Query.Word word -> words(word);
            case Query.Circle circle -> around(circle);
            default -> throw new IllegalArgumentException("no condition on terms: " + condition);
        };
    }

    static Span numbers(Field field, double min, double max) {
        return new Span(Term.number(field, min), Term.number(field, max), ANY);
    }

    private static Span exactly(byte[] term) {
        return new Span(term, term, (_, length) -> length == term.length);
    }

    private static Span text(Field field, String text, boolean isPrefix) {
        if (!isPrefix) {
            return exactly(Term.text(field, Kind.VALUE, text));
        }
        byte[] prefix = Term.prefix(field, text);
        return new Span(prefix, prefix, (_, length) -> length > prefix.length); // a term's last zero is not its text
    }

    private static List<Span> words(Query.Word word) {
        List<Span> spans = new ArrayList<>();
        for (Field field : word.fields()) {
            spans.add(text(field, word.word(), word.isPrefix()));
            if (word.stem() instanceof String stem && !field.has(Field.Flag.NOSTEM)) {
                spans.add(exactly(Term.text(field, Kind.STEM, stem)));
                if (!stem.equals(word.word())) {
                    spans.add(text(field, stem, false));
                }
            }
        }
        return spans;
    }

    /** Returns a span for each band of the box around a circle, or two where the box crosses the 180th meridian. */
    private static List<Span> around(Query.Circle circle) {
        double longitude = Place.longitude(circle.centre());
        double latitude = Place.latitude(circle.centre());
        double height = Math.toDegrees(circle.metres() / Place.EARTH_RADIUS_METRES) + MARGIN;
        boolean hasPole = Math.abs(latitude) + height >= 90 - MARGIN;
        double sine = Math.sin(Math.toRadians(height)) / Math.cos(Math.toRadians(latitude));
        double width = Math.toDegrees(Math.asin(Math.min(1, sine))) + MARGIN;
        int west = hasPole ? 0 : (int) Place.of(Math.IEEEremainder(longitude - width, 360), 0);
        int east = hasPole ? -1 : (int) Place.of(Math.IEEEremainder(longitude + width, 360), 0);
        Filter inside = (posting, _) -> Place.metresBetween(circle.centre(), Term.placeIn(posting)) <= circle.metres();
        Field field = circle.field();
        List<Span> spans = new ArrayList<>();
        for (int band = bandAt(latitude - height); band <= bandAt(latitude + height); band++) {
            if (Integer.compareUnsigned(west, east) <= 0) {
                spans.add(new Span(Term.meridian(field, band, west), Term.meridian(field, band, east), inside));
            } else {
                spans.add(new Span(Term.meridian(field, band, west), Term.meridian(field, band, -1), inside));
                spans.add(new Span(Term.meridian(field, band, 0), Term.meridian(field, band, east), inside));
            }
        }
        return spans;
    }

    private static int bandAt(double latitude) {
        return (int) (Place.of(0, Math.clamp(latitude, -90, 90)) >>> (32 + Term.BAND_SHIFT));
    }
}
