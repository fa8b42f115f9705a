package dev.torc.follow.debezium;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A key or a value of Kafka Connect's JsonConverter, with or without its schema. Its parts are maps, lists, strings,
 * booleans, {@link Numeral}s and nulls.
 *
 * @param schema empty if there is none
 * @param payload empty for null, as in a tombstone
 */
record ConnectJson(Map<?, ?> schema, Map<?, ?> payload) {
    static final ConnectJson NULL = new ConnectJson(Map.of(), Map.of());

    private static final int DEPTH_MAX = 100;

    /** Texts and numbers may be as long as their record. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** A number with its exact text. */
    record Numeral(String text) {}

    /** Returns null if the bytes are neither one JSON object nor null. */
    static @Nullable ConnectJson parse(byte @Nullable [] bytes) {
        if (bytes == null) {
            return NULL;
        }
        try (JsonParser parser = FACTORY.createParser(bytes)) {
            Object root = value(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                return null;
            }
            return root instanceof Map<?, ?> object && hasSchema(object)
                    ? of(object(object, "schema"), object.get("payload"))
                    : of(Map.of(), root);
        } catch (IOException _) {
            return null;
        }
    }

    private static boolean hasSchema(Map<?, ?> root) {
        return root.size() == 2
                && root.containsKey("payload")
                && root.containsKey("schema")
                && (root.get("schema") == null || root.get("schema") instanceof Map);
    }

    private static @Nullable ConnectJson of(Map<?, ?> schema, @Nullable Object payload) {
        if (payload == null) {
            return NULL;
        }
        return payload instanceof Map<?, ?> object && !object.isEmpty() ? new ConnectJson(schema, object) : null;
    }

    private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token) throws IOException {
        return switch (token) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> object = new HashMap<>();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    object.put(name, value(parser, parser.nextToken()));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<@Nullable Object> items = new ArrayList<>();
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    items.add(value(parser, next));
                }
                yield items;
            }
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new Numeral(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> token == JsonToken.VALUE_TRUE;
            case VALUE_NULL -> null;
            case null, default -> throw new IOException("no value");
        };
    }

    /** Returns a field that is an object, or an empty one. */
    static Map<?, ?> object(Map<?, ?> parent, String field) {
        return parent.get(field) instanceof Map<?, ?> object ? object : Map.of();
    }

    /** Returns the text of a string, a number or a boolean. Anything else has an empty one. */
    static String text(@Nullable Object value) {
        return switch (value) {
            case String text -> text;
            case Numeral number -> number.text;
            case Boolean truth -> truth.toString();
            case null, default -> "";
        };
    }

    /** Returns the schema of a column of the event's row, or an empty one. */
    Map<?, ?> schemaOf(String column) {
        return field(field(schema, "after"), column);
    }

    private static Map<?, ?> field(Map<?, ?> struct, String name) {
        if (struct.get("fields") instanceof List<?> fields) {
            for (Object item : fields) {
                if (item instanceof Map<?, ?> field && name.equalsIgnoreCase(text(field.get("field")))) {
                    return field;
                }
            }
        }
        return Map.of();
    }
}
