package dev.torc.client.value;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.client.error.ValueException;
import dev.torc.client.value.CachedTypes.Example;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every type comes back as it was, or is refused when it is stored. The table in docs/java-client.md says which. */
class CachedTypesTest {
    private static final Path PAGE = Path.of("../../docs/java-client.md");
    private static final String BEGIN = "<!-- types: written by CachedTypesTest -->\n";
    private static final String END = "<!-- end of types -->";

    private final FieldJson fields = new FieldJson(getClass().getClassLoader(), List.of("dev.torc.client."));

    static List<Example> all() {
        return CachedTypes.all();
    }

    @ParameterizedTest
    @MethodSource("all")
    void nothingIsLostWithoutAWord(Example example) {
        comesBack(() -> ValueCodec.json(example.type()), example.value());
        comesBack(() -> fields.values(Object.class), example.value());
    }

    /** Whether a value comes back. False: it was refused. Fails if it comes back changed. */
    private static boolean comesBack(Supplier<ValueCodec<Object>> codec, Object value) {
        ValueCodec<Object> made;
        byte[] bytes;
        try {
            made = codec.get();
            bytes = made.encode(value);
        } catch (ValueException | IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("ValueCodec.of");
            return false;
        }
        Object back = made.decode(bytes);
        assertThat(Difference.of(value, back, true))
                .as("%s became %s", value, back)
                .isNull();
        return true;
    }

    @Test
    void tableOfTypesIsCurrent() throws IOException {
        String page = Files.readString(PAGE);
        int from = page.indexOf(BEGIN) + BEGIN.length();
        String current = page.substring(0, from) + table() + page.substring(page.indexOf(END));
        if ("write".equals(System.getProperty("torc.docs"))) {
            Files.writeString(PAGE, current);
        }
        assertThat(Files.readString(PAGE))
                .as("write it anew with -Dtest=CachedTypesTest -Dtorc.docs=write")
                .isEqualTo(current);
    }

    private String table() {
        StringBuilder table = new StringBuilder("""

                | | come back as they were | only if the cache declares the type | only in Spring and JCache | are refused |
                |---|---|---|---|---|
                """);
        List<Example> all = all();
        all.stream()
                .map(Example::group)
                .distinct()
                .forEach(group -> table.append("| ")
                        .append(group)
                        .append(cell(all, group, (declared, field) -> declared && field))
                        .append(cell(all, group, (declared, field) -> declared && !field))
                        .append(cell(all, group, (declared, field) -> !declared && field))
                        .append(cell(all, group, (declared, field) -> !declared && !field))
                        .append(" |\n"));
        return table.append('\n').toString();
    }

    private String cell(List<Example> all, String group, BiPredicate<Boolean, Boolean> belongs) {
        return " | "
                + all.stream()
                        .filter(example -> example.group().equals(group))
                        .filter(example -> belongs.test(
                                comesBack(() -> ValueCodec.json(example.type()), example.value()),
                                comesBack(() -> fields.values(Object.class), example.value())))
                        .map(example -> example.name().replace("<", "\\<"))
                        .collect(joining(", "));
    }

    /** Most builds without Spring Boot's parent leave the names of parameters out. */
    @Test
    void finalClassesNeedNoNamesOfParameters(@TempDir Path directory) throws Exception {
        Path source = directory.resolve("Plain.java");
        Files.writeString(source, """
                public final class Plain {
                    private final String name;
                    private final java.util.List<Integer> sizes;
                    public Plain(String name, java.util.List<Integer> sizes) { this.name = name; this.sizes = sizes; }
                    public String getName() { return name; }
                    public java.util.List<Integer> getSizes() { return sizes; }
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(null, null, null, "-proc:none", "-d", directory.toString(), source.toString()))
                .isZero();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()})) {
            Class<?> type = loader.loadClass("Plain");
            Object value = type.getConstructor(String.class, List.class).newInstance("a", List.of(1, 2));

            assertThat(comesBack(() -> ValueCodec.json((java.lang.reflect.Type) type), value))
                    .isTrue();
        }
    }

    interface Animal {}

    @Test
    void typeThatNobodyCanMakeIsNamedWhenTheCacheIsBuilt() {
        assertThatThrownBy(() -> ValueCodec.json(Animal.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Animal");
    }

    @Test
    void refusalNamesWhatWouldBeLost() {
        ValueCodec<CachedTypes.Anything> codec = ValueCodec.json(CachedTypes.Anything.class);

        assertThatThrownBy(() -> codec.encode(new CachedTypes.Anything(5L, List.of())))
                .isInstanceOf(ValueException.class)
                .hasMessageContaining("value was Long 5, and comes back as Integer 5");
    }

    @Test
    void valuesOfEarlierVersionsAreRead() {
        assertThat(read("{\"@class\":\"java.util.HashMap\",\"1\":\"a\"}")).isEqualTo(java.util.Map.of("1", "a"));
        assertThat(read("[\"java.time.ZonedDateTime\",\"2026-03-01T00:30:00+01:00\"]"))
                .isEqualTo(java.time.ZonedDateTime.parse("2026-03-01T00:30:00+01:00"));
        assertThat(read("[\"java.util.GregorianCalendar\",\"2026-02-28T23:30:00.000Z\"]"))
                .isInstanceOf(java.util.GregorianCalendar.class);
        assertThat(read("{\"@class\":\"dev.torc.client.value.CachedTypes$Circle\",\"radius\":1.5}"))
                .isEqualTo(new CachedTypes.Circle(1.5));
    }

    private Object read(String text) {
        return fields.values(Object.class).decode(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Who writes another text does not find the entries that are there. */
    @Test
    void textOfKeysStaysAsItWas() {
        ValueCodec<Object> keys = fields.values(Object.class).forKeys();

        assertThat(keys.encode(List.of(7, "a", 5L)))
                .asString()
                .isEqualTo("[\"java.util.ImmutableCollections$ListN\",[7,\"a\",[\"java.lang.Long\",5]]]");
        assertThat(keys.encode(java.util.Map.of("b", 1, "a", 2)))
                .asString()
                .isEqualTo("{\"@class\":\"java.util.ImmutableCollections$MapN\",\"a\":2,\"b\":1}");
        assertThat(keys.encode(new CachedTypes.Circle(1.5)))
                .asString()
                .isEqualTo("{\"@class\":\"dev.torc.client.value.CachedTypes$Circle\",\"radius\":1.5}");
    }

    public static final class User {
        final String name;

        User(String name) {
            this.name = name;
        }

        byte[] toByteArray() {
            return name.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        }

        static User parseFrom(byte[] bytes) throws IOException {
            return new User(new String(bytes, java.nio.charset.StandardCharsets.UTF_8));
        }

        static User parseFrom(String text) {
            return new User(text);
        }
    }

    @Test
    void codecOfYourOwnIsOneLine() {
        ValueCodec<User> codec = ValueCodec.of(User::toByteArray, User::parseFrom);

        assertThat(codec.decode(codec.encode(new User("Ann"))).name).isEqualTo("Ann");
    }
}
