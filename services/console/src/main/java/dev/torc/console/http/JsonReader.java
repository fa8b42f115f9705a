package dev.torc.console.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON (RFC 8259) into maps, lists, strings, numbers, booleans and null. A number's {@code toString} is the text
 * that was read, since it may be stored as a value. It is a {@link Long} or a {@link Double} where these do that.
 */
public final class JsonReader {
    private static final int DEPTH_MAX = 64;
    private static final int NUMBER_LENGTH_MAX = 1_000;

    /** Heap that a value takes beside its characters: here, and as a word of a command. */
    private static final int VALUE_BYTES = 160;

    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9][0-9]{0,17}");

    /** Keeps no names or buffers between requests, since no allowance would count them. */
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNumberLength(NUMBER_LENGTH_MAX)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    /** A number that neither {@link Long} nor {@link Double} writes as it was read. */
    private static final class Written extends BigDecimal {
        private final String text;

        Written(String text) {
            super(text);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final JsonParser parser;
    private final HeapBudget allowance;

    private JsonReader(JsonParser parser, HeapBudget allowance) {
        this.parser = parser;
        this.allowance = allowance;
    }

    /** @throws Problem if the text is not one JSON value; the message says where */
    public static @Nullable Object read(String text) throws IOException {
        return read(text.getBytes(UTF_8), new HeapBudget(new AtomicLong()));
    }

    /** @throws Problem also if the values need more than the allowance gives */
    static @Nullable Object read(byte[] utf8, HeapBudget allowance) throws IOException {
        JsonParser parser =
                FACTORY.createParser(new InputStreamReader(new ByteArrayInputStream(utf8), UTF_8.newDecoder()));
        JsonReader reader = new JsonReader(parser, allowance);
        try {
            Object value = reader.value(parser.nextToken());
            if (parser.nextToken() != null) {
                throw reader.wrong("the end");
            }
            return value;
        } catch (CharacterCodingException _) {
            throw Problem.badRequest("the body is not in UTF-8");
        } catch (StreamConstraintsException _) {
            throw reader.wrong("at most " + DEPTH_MAX + " levels, and numbers of " + NUMBER_LENGTH_MAX + " digits");
        } catch (JsonProcessingException | NumberFormatException _) {
            throw reader.wrong("the syntax of RFC 8259");
        } finally {
            parser.close();
        }
    }

    private Problem wrong(String expected) {
        long at = Math.max(1, parser.currentLocation().getCharOffset());
        return Problem.badRequest("invalid JSON at character " + at + " (expected: " + expected + ")");
    }

    private @Nullable Object value(@Nullable JsonToken token) throws IOException {
        allowance.take(VALUE_BYTES);
        return switch (token) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> number(parser.getText());
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_NULL -> null;
            case null, default -> throw wrong("a value");
        };
    }

    private Map<String, @Nullable Object> object() throws IOException {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        while (parser.nextFieldName() instanceof String name) {
            if (members.containsKey(name)) {
                throw wrong("each name once in an object");
            }
            allowance.take(VALUE_BYTES);
            members.put(name, value(parser.nextToken()));
        }
        return members;
    }

    private List<@Nullable Object> array() throws IOException {
        List<@Nullable Object> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(value(parser.currentToken()));
        }
        return items;
    }

    private static Number number(String digits) {
        if (WHOLE.matcher(digits).matches()) {
            return Long.parseLong(digits);
        }
        double number = Double.parseDouble(digits);
        return Double.toString(number).equals(digits) ? (Number) number : new Written(digits);
    }
}
