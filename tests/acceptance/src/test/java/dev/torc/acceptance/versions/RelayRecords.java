package dev.torc.acceptance.versions;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** One record of each type that relays send through Kafka. The classes are private to the relay. */
final class RelayRecords {
    private RelayRecords() {}

    /** Returns a line for each record: its type, and its value in hexadecimal. */
    static List<String> writtenBy(ClassLoader build) throws ReflectiveOperationException {
        return List.of(
                line(build, "Key", new byte[] {'k'}, new byte[] {2}),
                line(build, "Tags", List.of(tag(build, 1), tag(build, -5))),
                line(build, "Forget", 0, 16_383),
                line(build, "Digests", 2, 16_382, List.of("a1", "b2")),
                line(build, "Clock", 4, Map.of("shard-1", 17L), Map.of("us", 5L)));
    }

    /** Released builds know a tag by a hash of 32 bits, and have no class for it. */
    private static Object tag(ClassLoader build, int hash) throws ReflectiveOperationException {
        return build.getResource("dev/torc/relay/Event$Tag.class") == null
                ? hash
                : make(build.loadClass("dev.torc.relay.Event$Tag"), Integer.toUnsignedLong(hash), 0L);
    }

    private static Object make(Class<?> type, Object... parts) throws ReflectiveOperationException {
        Constructor<?> constructor = Arrays.stream(type.getDeclaredConstructors())
                .filter(candidate -> candidate.getParameterCount() == parts.length)
                .findAny()
                .orElseThrow();
        constructor.setAccessible(true);
        return constructor.newInstance(parts);
    }

    private static String line(ClassLoader build, String type, Object... parts) throws ReflectiveOperationException {
        Class<?> event = build.loadClass("dev.torc.relay.Event$" + type);
        Method value = event.getMethod("recordValue");
        value.setAccessible(true);
        return type + " " + HexFormat.of().formatHex((byte[]) value.invoke(make(event, parts)));
    }
}
