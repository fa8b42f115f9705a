package dev.torc.follow.inspect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads cached JSON, also with the names of classes that Spring's values have. It makes no object of those classes. */
final class CachedJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();
    private static final Pattern CLASS_NAME = Pattern.compile("[a-z][\\w.]{0,200}\\.[A-Z][\\w$]{0,200}");
    private static final String CLASS = "@class";
    private static final String OPTIONAL = "dev.torc.client.value.FieldJson$Present";

    private CachedJson() {}

    /** Returns the missing node for text that is no JSON. */
    static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException | NumberFormatException _) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the value within {@code ["java.lang.Long", 17]} or an {@code Optional}, and others as they are. */
    static JsonNode bare(JsonNode node) {
        if (node.path(CLASS).asText().equals(OPTIONAL)) {
            return bare(node.path("value"));
        }
        return isWrapped(node) ? node.get(1) : node;
    }

    private static boolean isWrapped(JsonNode node) {
        return node.isArray()
                && node.size() == 2
                && CLASS_NAME.matcher(node.get(0).asText()).matches();
    }

    static boolean hasClassNames(JsonNode node) {
        boolean has = node.has(CLASS) || isWrapped(node);
        for (JsonNode child : node) {
            has = has || hasClassNames(child);
        }
        return has;
    }

    /** Returns an object's field of a column's name, or else those that differ only in capitals and underscores. */
    static List<JsonNode> fields(JsonNode object, String column) {
        if (object.has(column)) {
            return List.of(object.get(column));
        }
        String wanted = plainName(column);
        List<JsonNode> fields = new ArrayList<>();
        object.properties().stream()
                .filter(field -> plainName(field.getKey()).equals(wanted))
                .forEach(field -> fields.add(field.getValue()));
        return fields;
    }

    private static String plainName(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    /** Returns a string without its quotes, and anything else as JSON. */
    static String text(JsonNode node) {
        return node.isContainerNode() ? node.toString() : node.asText();
    }
}
