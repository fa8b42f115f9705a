package dev.torc.search.schema;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads the arguments of FT.CREATE. Options that only tune Redis's memory or its ranking are checked and ignored. */
public final class SchemaParser {
    public static final int FIELDS_MAX = 1_024;
    public static final int TEXT_FIELDS_MAX = 128;
    public static final int PREFIXES_MAX = 1_024;
    public static final int STOP_WORDS_MAX = 1_024;

    /** Maximum length in bytes of each argument, such as a name, a prefix or a path. */
    public static final int WORD_MAX = 1_024;

    /** Maximum length in bytes of all arguments together. */
    public static final int BYTES_MAX = 256 * 1_024;

    public static final Set<String> DEFAULT_STOP_WORDS = Set.of(("a an and are as at be but by for if in into is it no"
                    + " not of on or such that the their then there these they this to was will with")
            .split(" "));

    private final Words words;
    private Schema.Source source = Schema.Source.HASH;
    private List<String> prefixes = List.of();
    private String language = Languages.DEFAULT;
    private Set<String> stopWords = DEFAULT_STOP_WORDS;

    private SchemaParser(List<String> arguments) {
        words = new Words(arguments);
    }

    /**
     * Returns the schema that FT.CREATE's arguments define, from the index's name on.
     *
     * @throws SearchException if they are wrong, beyond a limit, or ask for what Torc does not have
     */
    public static Schema parse(List<String> arguments) {
        checkLengths(arguments);
        return new SchemaParser(arguments).schema(List.copyOf(arguments));
    }

    private static void checkLengths(List<String> arguments) {
        int bytes = 0;
        for (String argument : arguments) {
            bytes += argument.length() + 1;
            if (argument.length() > WORD_MAX) {
                throw new SearchException("ERR argument too long (expected: at most " + WORD_MAX + " bytes)");
            } else if (bytes > BYTES_MAX) {
                throw new SearchException("ERR definition too long (expected: at most " + BYTES_MAX + " bytes)");
            }
        }
    }

    private Schema schema(List<String> arguments) {
        String name = words.next("FT.CREATE");
        while (!words.accept("SCHEMA")) {
            if (!words.hasNext()) {
                throw new SearchException("No schema found");
            }
            readOption();
        }
        return new Schema(
                name, source, prefixes.isEmpty() ? List.of("") : prefixes, fields(), language, stopWords, arguments);
    }

    private void readOption() {
        String word = words.peek();
        String option = words.keyword();
        switch (option) {
            case "ON" -> source = words.oneOf(option, Schema.Source.class);
            case "PREFIX" -> prefixes = words.counted(option, PREFIXES_MAX);
            case "LANGUAGE" -> language = Languages.parse(words.next(option));
            case "STOPWORDS" ->
                stopWords = Set.copyOf(words.counted(option, STOP_WORDS_MAX).stream()
                        .map(Latin1::lowerCase)
                        .toList());
            case "SCORE" -> {
                double score = words.number(option);
                if (score < 0 || score > 1) {
                    throw new SearchException("Invalid score");
                }
            }
            case "MAXTEXTFIELDS", "NOOFFSETS", "NOHL", "NOFIELDS", "NOFREQS", "ASYNC", "SKIPINITIALSCAN" -> {}
            case "FILTER", "TEMPORARY", "LANGUAGE_FIELD", "SCORE_FIELD", "PAYLOAD_FIELD", "INDEXALL" ->
                throw SearchException.unsupported(option + " in FT.CREATE");
            default -> throw new SearchException("Unknown argument `" + Latin1.quoted(word) + "`");
        }
    }

    private List<Field> fields() {
        if (!words.hasNext()) {
            throw new SearchException("Fields arguments are missing");
        }
        List<Field> fields = new ArrayList<>();
        Set<String> names = new HashSet<>();
        while (words.hasNext()) {
            if (fields.size() == FIELDS_MAX) {
                throw new SearchException("Schema is limited to " + FIELDS_MAX + " fields");
            }
            Field field = new FieldParser(words, source).field(fields.size());
            if (!names.add(field.name())) {
                throw new SearchException("Duplicate field in schema - " + Latin1.quoted(field.name()));
            }
            fields.add(field);
        }
        if (fields.stream()
                        .filter(field -> field.type() instanceof FieldType.Text)
                        .count()
                > TEXT_FIELDS_MAX) {
            throw new SearchException("Schema is limited to " + TEXT_FIELDS_MAX + " TEXT fields");
        }
        return List.copyOf(fields);
    }
}
