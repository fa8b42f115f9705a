package dev.torc.client.value;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.TypeFactory;

/**
 * JSON of an object's fields, with the name of its class. It fits objects that were made for Java's serialisation:
 * without getters, without a constructor for JSON, or of a class that nobody has named to the cache. Where the class is
 * known, {@link ValueCodec#json} makes shorter text that other languages read more easily.
 *
 * <p>JCache and Spring's caches use this form, because they ask for objects without naming their classes.
 */
public final class FieldJson {
    private final JsonMapper values;

    /**
     * Writes keys. Equal keys get equal text. This must not change, because old entries would not be found any more.
     */
    private final JsonMapper keys;

    /**
     * @param classLoader finds the classes that values name
     * @param classes prefixes of the names of allowed classes, for example {@code com.shop.}; the JDK's plain values
     *     and collections are always allowed; do not allow everything, because whoever can write to the server could
     *     then run code here
     */
    public FieldJson(ClassLoader classLoader, Collection<String> classes) {
        List<String> beginnings = new ArrayList<>(classes);
        beginnings.add(Present.class.getName());
        AllowedClasses allowed = new AllowedClasses(beginnings);
        values = fields(classLoader)
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                .setDefaultTyping(new ClassNames(allowed))
                .addModule(new TypedKeys(this::valueMapper))
                .build();
        keys = fields(classLoader)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .activateDefaultTyping(allowed, DefaultTyping.NON_FINAL, JsonTypeInfo.As.PROPERTY)
                .build();
    }

    private JsonMapper valueMapper() {
        return values;
    }

    private static JsonMapper.Builder fields(ClassLoader classLoader) {
        return JsonMapper.builder()
                .typeFactory(TypeFactory.createDefaultInstance().withClassLoader(classLoader))
                .changeDefaultVisibility(checker -> checker.withVisibility(PropertyAccessor.ALL, Visibility.NONE)
                        .withVisibility(PropertyAccessor.FIELD, Visibility.ANY))
                .enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS, MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .addModule(JdkTypes.module())
                .addModule(new WithoutConstructors());
    }

    /**
     * Returns a codec for values of this class and its subclasses. It also suits keys, because
     * {@link ValueCodec#forKeys} writes equal ones as equal text.
     */
    public <V> ValueCodec<V> values(Class<V> type) {
        ValueCodec<V> ofKeys = new Codec<>(keys, type);
        return new RoundTrip<>(new Codec<>(values, type) {
            @Override
            public byte[] encode(V value) {
                return value instanceof Optional<?> optional && type == Object.class
                        ? write(new Present(optional.orElse(null)))
                        : write(value);
            }

            @Override
            @SuppressWarnings("unchecked") // The type is Object.
            public V decode(byte[] bytes) {
                V value = super.decode(bytes);
                return value instanceof Present present ? (V) Optional.ofNullable(present.value) : value;
            }

            @Override
            public ValueCodec<V> forKeys() {
                return ofKeys;
            }
        });
    }

    /** Represents an {@code Optional}, of which Jackson would only write the contents. */
    private record Present(@Nullable Object value) {}

    private static class Codec<V> implements ValueCodec<V> {
        private final JsonMapper mapper;
        private final JavaType root;

        Codec(JsonMapper mapper, Class<V> type) {
            this.mapper = mapper;
            root = mapper.constructType(type);
        }

        @Override
        public byte[] encode(V value) {
            return write(value);
        }

        byte[] write(Object value) {
            return mapper.writerFor(root).writeValueAsBytes(value);
        }

        @Override
        public V decode(byte[] bytes) {
            return mapper.readerFor(root).readValue(bytes);
        }
    }
}
