package dev.torc.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.CharacterEscapes;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object. {@link #toString} writes it on one line, {@link #indented} for people. Values are strings, numbers,
 * booleans, lists, maps and other objects. Numbers that JSON cannot represent become null.
 */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .characterEscapes(new TerminalEscapes())
            .enable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT) // output that broke off must not look complete
            .build();

    private static final DefaultIndenter INDENTER = new DefaultIndenter("  ", "\n");
    private static final DefaultPrettyPrinter LAYOUT = new DefaultPrettyPrinter(Separators.createDefaultInstance()
                    .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                    .withObjectEmptySeparator("")
                    .withArrayEmptySeparator(""))
            .withObjectIndenter(INDENTER)
            .withArrayIndenter(INDENTER);

    private final Map<String, Object> members = new LinkedHashMap<>();

    public Json put(String name, Object value) {
        members.put(name, value);
        return this;
    }

    /** Returns the object on one line. */
    @Override
    public String toString() {
        return line(members);
    }

    /** Formats any value on one line. */
    public static String line(Object value) {
        return text(value, false);
    }

    /** Formats any value, with a line for each member and each element. A list of numbers takes one line. */
    public static String indented(Object value) {
        return text(value, true);
    }

    /** Streams any value in UTF-8, as {@link #indented} or {@link #line} returns it, and closes the stream. */
    public static void write(Object value, boolean isIndented, OutputStream to) throws IOException {
        try (JsonGenerator out = FACTORY.createGenerator(to)) {
            write(value, isIndented ? out.setPrettyPrinter(LAYOUT.createInstance()) : out);
        }
    }

    private static String text(Object value, boolean isIndented) {
        ByteArrayOutputStream to = new ByteArrayOutputStream();
        try {
            write(value, isIndented, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return to.toString(UTF_8);
    }

    private static void write(@Nullable Object value, JsonGenerator out) throws IOException {
        switch (value) {
            case null -> out.writeNull();
            case Json json -> write(json.members, out);
            case Map<?, ?> map -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    out.writeFieldName(entry.getKey().toString());
                    write(entry.getValue(), out);
                }
                out.writeEndObject();
            }
            case List<?> list
            when out.getPrettyPrinter() != null && list.stream().allMatch(Number.class::isInstance) ->
                out.writeRawValue(list.stream().map(Json::line).toList().toString());
            case List<?> list -> {
                out.writeStartArray();
                for (Object item : list) {
                    write(item, out);
                }
                out.writeEndArray();
            }
            case Double number when !Double.isFinite(number) -> out.writeNull();
            case Float number when !Float.isFinite(number) -> out.writeNull();
            case Number number -> out.writeNumber(number.toString());
            case Boolean truth -> out.writeBoolean(truth);
            default -> out.writeString(value.toString());
        }
    }

    /** Escapes what a terminal would obey, in addition to what JSON requires. */
    private static final class TerminalEscapes extends CharacterEscapes {
        private final int[] ascii = standardAsciiEscapesForJSON();

        TerminalEscapes() {
            Arrays.setAll(ascii, c -> VisibleText.steers(c) ? ESCAPE_STANDARD : ascii[c]);
        }

        @Override
        public int[] getEscapeCodesForAscii() {
            return ascii;
        }

        @Override
        public @Nullable SerializableString getEscapeSequence(int c) {
            return VisibleText.steers(c) ? new SerializedString("\\u%04x".formatted(c)) : null;
        }
    }
}
