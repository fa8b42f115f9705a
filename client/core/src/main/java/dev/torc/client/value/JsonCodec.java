package dev.torc.client.value;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.json.JsonMapper;

/** JSON for values of a known type. Dates are text, unknown fields are ignored, and the text has no class names. */
final class JsonCodec<V> implements ValueCodec<V> {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
            .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .addModule(JdkTypes.module())
            .addModule(new WithoutConstructors())
            .build();
    private static final byte[] EMPTY = "{}".getBytes(StandardCharsets.UTF_8);

    private final ObjectWriter writer;
    private final ObjectReader reader;

    /** @throws IllegalArgumentException if values of this type cannot be read */
    JsonCodec(Type type) {
        JavaType javaType = MAPPER.constructType(type);
        writer = MAPPER.writerFor(javaType);
        reader = MAPPER.readerFor(javaType);
        try {
            reader.readValue(EMPTY);
        } catch (InvalidDefinitionException e) {
            throw new IllegalArgumentException(
                    "type, " + type.getTypeName() + " (expected: one that can be read from JSON). "
                            + e.getOriginalMessage().lines().findFirst().orElse("")
                            + ". Use a class that can be instantiated, or a custom codec: ValueCodec.of",
                    e);
        } catch (JacksonException e) {
            // An object without properties is not a value of this type. This proves nothing about real values.
        }
    }

    @Override
    public byte[] encode(V value) {
        return writer.writeValueAsBytes(value);
    }

    @Override
    public V decode(byte[] bytes) {
        return reader.readValue(bytes);
    }
}
