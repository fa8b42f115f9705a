package dev.torc.client.value;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.BitSet;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TimeZone;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * Writes text for JDK classes that Jackson would only write in part. Unknown JDK classes are refused, because Jackson
 * would treat them as beans and lose their contents.
 */
final class JdkTypes {
    private JdkTypes() {}

    static SimpleModule module() {
        SimpleModule module = new SimpleModule("torc-jdk-types");
        add(
                module,
                BitSet.class,
                bits -> Base64.getEncoder().encodeToString(bits.toByteArray()),
                text -> BitSet.valueOf(Base64.getDecoder().decode(text)));
        module.addAbstractTypeMapping(Set.class, LinkedHashSet.class); // keeps the order that was stored
        add(module, GregorianCalendar.class, JdkTypes::text, JdkTypes::calendar);
        add(module, Calendar.class, JdkTypes::text, JdkTypes::calendar);
        try {
            Sql.addTo(module);
        } catch (NoClassDefFoundError e) {
            // This JVM has no module java.sql, so no value can be a Timestamp.
        }
        return module.setSerializerModifier(new Refusal());
    }

    private static String text(Calendar calendar) {
        return calendar.toInstant().atZone(calendar.getTimeZone().toZoneId()).toString();
    }

    private static GregorianCalendar calendar(String text) {
        ZonedDateTime time = ZonedDateTime.parse(text);
        GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone(time.getZone()));
        calendar.setTimeInMillis(time.toInstant().toEpochMilli());
        return calendar;
    }

    /** A separate class, because the module java.sql may be missing. */
    private static final class Sql {
        static void addTo(SimpleModule module) {
            add(
                    module,
                    Timestamp.class,
                    time -> time.toInstant().toString(),
                    text -> Timestamp.from(Instant.parse(text)));
        }
    }

    private static <T> void add(
            SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
        module.addSerializer(type, new Writer<>(type, write)).addDeserializer(type, new Reader<>(type, read));
    }

    private static final class Writer<T> extends StdScalarSerializer<T> {
        private final Function<T, String> write;

        Writer(Class<T> type, Function<T, String> write) {
            super(type);
            this.write = write;
        }

        @Override
        public void serialize(T value, JsonGenerator out, SerializationContext context) {
            out.writeString(write.apply(value));
        }
    }

    private static final class Reader<T> extends StdScalarDeserializer<T> {
        private final transient Function<String, T> read;

        Reader(Class<T> type, Function<String, T> read) {
            super(type);
            this.read = read;
        }

        @Override
        public T deserialize(JsonParser in, DeserializationContext context) {
            String text = in.getValueAsString("");
            try {
                return read.apply(text);
            } catch (RuntimeException e) {
                throw context.weirdStringException(text, handledType(), String.valueOf(e.getMessage()));
            }
        }
    }

    private static final class Refusal extends ValueSerializerModifier {
        private static final long serialVersionUID = 1;

        @Override
        public ValueSerializer<?> modifySerializer(
                SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> usual) {
            Class<?> type = bean.getBeanClass();
            boolean isLost = usual instanceof BeanSerializerBase
                    && type.getName().startsWith("java.")
                    && type != Object.class
                    && !Throwable.class.isAssignableFrom(type)
                    && type != StackTraceElement.class;
            return isLost ? new Refused(type) : usual;
        }
    }

    private static final class Refused extends StdScalarSerializer<Object> {
        Refused(Class<?> type) {
            super(type, false);
        }

        @Override
        public void serialize(Object value, JsonGenerator out, SerializationContext context) {
            context.reportBadDefinition(
                    value.getClass(), "JSON cannot hold a " + value.getClass().getName(), null);
        }
    }
}
