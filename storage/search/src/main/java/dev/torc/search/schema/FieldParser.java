package dev.torc.search.schema;

import dev.torc.search.schema.Field.Flag;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.path.JsonPath;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Reads one field of FT.CREATE's SCHEMA. */
final class FieldParser {
    static final int DIMENSIONS_MAX = 32_768;
    static final int LINKS_MAX = 512;
    static final int BUILD_BREADTH_MAX = 4_096;

    private static final int VECTOR_WORDS_MAX = 64;
    private static final Set<Flag> OF_VECTORS = EnumSet.of(Flag.INDEXMISSING);
    private static final Set<Flag> OF_NUMBERS = with(OF_VECTORS, Flag.SORTABLE, Flag.UNF, Flag.NOINDEX);
    private static final Set<Flag> OF_TEXTS = with(OF_NUMBERS, Flag.WITHSUFFIXTRIE, Flag.INDEXEMPTY, Flag.NOSTEM);
    private static final Set<Flag> OF_TAGS = with(OF_NUMBERS, Flag.WITHSUFFIXTRIE, Flag.INDEXEMPTY, Flag.CASESENSITIVE);

    private final Words words;
    private final Schema.Source source;
    private final Set<Flag> flags = EnumSet.noneOf(Flag.class);

    FieldParser(Words words, Schema.Source source) {
        this.words = words;
        this.source = source;
    }

    private static Set<Flag> with(Set<Flag> some, Flag... more) {
        Set<Flag> all = EnumSet.copyOf(some);
        Collections.addAll(all, more);
        return all;
    }

    Field field(int number) {
        String identifier = words.next("SCHEMA");
        String name = words.accept("AS") ? words.next("AS") : identifier;
        if (!words.hasNext()) {
            throw new SearchException("Field `" + Latin1.quoted(name) + "` does not have a type");
        }
        FieldType type = switch (words.keyword()) {
            case "TEXT" -> text();
            case "TAG" -> tag();
            case "NUMERIC" -> withFlags(new FieldType.Numeric(), OF_NUMBERS);
            case "GEO" -> withFlags(new FieldType.Geo(), OF_NUMBERS);
            case "VECTOR" -> withFlags(vector(), OF_VECTORS);
            case "GEOSHAPE" -> throw SearchException.unsupported("GEOSHAPE fields");
            default -> throw new SearchException("Invalid field type for field `" + Latin1.quoted(name) + "`");
        };
        if (flags.contains(Flag.NOINDEX) && flags.contains(Flag.INDEXMISSING)) {
            throw new SearchException(
                    "Field `" + Latin1.quoted(name) + "` cannot be defined with both `NOINDEX` and `INDEXMISSING`");
        }
        if (source == Schema.Source.JSON && !path(identifier).isSingular() && type instanceof FieldType.Vector) {
            throw SearchException.unsupported("a JSONPath to several vectors");
        }
        return new Field(number, identifier, name, type, Collections.unmodifiableSet(flags));
    }

    private static JsonPath path(String identifier) {
        try {
            return JsonPath.parse(Latin1.bytes(identifier));
        } catch (JsonException e) {
            throw new SearchException("Invalid JSONPath '" + Latin1.quoted(identifier) + "'");
        }
    }

    private FieldType withFlags(FieldType type, Set<Flag> allowed) {
        readFlags(allowed);
        return type;
    }

    private void readFlags(Set<Flag> allowed) {
        int before;
        do {
            before = words.position();
            for (Flag flag : allowed) {
                if (words.accept(flag.name())) {
                    flags.add(flag);
                }
            }
        } while (words.position() > before);
    }

    private FieldType text() {
        double weight = 1;
        for (readFlags(OF_TEXTS); words.accept("WEIGHT"); readFlags(OF_TEXTS)) {
            weight = words.number("weight");
        }
        if (words.accept("PHONETIC")) {
            throw SearchException.unsupported("PHONETIC");
        }
        return new FieldType.Text(weight);
    }

    private FieldType tag() {
        int separator = source == Schema.Source.HASH ? ',' : FieldType.NO_SEPARATOR;
        for (readFlags(OF_TAGS); words.accept("SEPARATOR"); readFlags(OF_TAGS)) {
            String given = words.next("SEPARATOR");
            if (given.length() != 1) {
                throw new SearchException(
                        "Tag separator must be a single character. Got `" + Latin1.quoted(given) + "`");
            }
            separator = given.charAt(0);
        }
        return new FieldType.Tag(separator);
    }

    private FieldType vector() {
        if (words.accept("SVS-VAMANA")) {
            throw SearchException.unsupported("SVS-VAMANA");
        }
        FieldType.Algorithm algorithm = words.oneOf("vector similarity algorithm", FieldType.Algorithm.class);
        Words options = new Words(words.counted("vector similarity number of parameters", VECTOR_WORDS_MAX));
        Element element = null;
        Metric metric = null;
        int dimensions = 0;
        int links = 16;
        int buildBreadth = 200;
        int searchBreadth = 10;
        double epsilon = 0.01;
        while (options.hasNext()) {
            String option = options.keyword();
            String what = "vector similarity " + algorithm + " index `" + option + "`";
            if (algorithm == FieldType.Algorithm.FLAT && (option.equals("M") || option.startsWith("EF_"))) {
                throw Words.bad("algorithm FLAT", option);
            }
            switch (option) {
                case "TYPE" -> element = options.oneOf(what, Element.class);
                case "DIM" -> dimensions = (int) options.integer(what, 1, DIMENSIONS_MAX);
                case "DISTANCE_METRIC" -> metric = options.oneOf(what, Metric.class);
                case "INITIAL_CAP", "BLOCK_SIZE" -> options.integer(what, 0, Long.MAX_VALUE);
                case "M" -> links = (int) options.integer(what, 2, LINKS_MAX);
                case "EF_CONSTRUCTION" -> buildBreadth = (int) options.integer(what, 1, BUILD_BREADTH_MAX);
                case "EF_RUNTIME" -> searchBreadth = (int) options.integer(what, 1, Vectors.NEIGHBOURS_MAX);
                case "EPSILON" -> {
                    epsilon = options.number(what);
                    if (epsilon <= 0 || Double.isInfinite(epsilon)) {
                        throw Words.bad(what, "Value is outside acceptable bounds (expected: above 0)");
                    }
                }
                default -> throw Words.bad("algorithm " + algorithm, option);
            }
        }
        if (element == null || dimensions == 0 || metric == null) {
            throw new SearchException("Missing mandatory parameter: cannot create " + algorithm
                    + " index without specifying "
                    + (element == null ? "TYPE" : dimensions == 0 ? "DIM" : "DISTANCE_METRIC")
                    + " argument");
        }
        return new FieldType.Vector(
                algorithm, element, dimensions, metric, links, buildBreadth, searchBreadth, epsilon);
    }
}
