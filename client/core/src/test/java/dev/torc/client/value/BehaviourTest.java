package dev.torc.client.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.torc.client.error.ValueException;
import dev.torc.peers.Large;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a value does, beyond what {@code equals} sees, comes back or the value is refused. */
class BehaviourTest {
    private final ValueCodec<Object> fields =
            new FieldJson(getClass().getClassLoader(), List.of("dev.torc.client.")).values(Object.class);

    record Holder(Object value) {}

    record Declared(Map<String, String> map, Set<String> set, Queue<String> queue, List<String> list) {}

    /** Its {@code equals} looks at nothing but the id, as that of an entity. */
    public static class Entity {
        public int id;
        public Object value;
        private IntUnaryOperator rule;
        private int cachedHash;

        Entity() {}

        Entity(Object value) {
            this.value = value;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Entity entity && id == entity.id;
        }

        @Override
        public int hashCode() {
            cachedHash = id + 1;
            return cachedHash;
        }
    }

    public static class Page extends ArrayList<String> {
        int total;
    }

    private static final class Names extends ArrayList<String> {}

    public static class Headers extends TreeMap<String, String> {
        public Headers() {
            super(String.CASE_INSENSITIVE_ORDER);
        }
    }

    public static class Recent extends LinkedHashMap<String, String> {
        public Recent() {}

        Recent(boolean byAccess) {
            super(4, 1, byAccess);
        }
    }

    static final class Repeated extends AbstractList<String> {
        private final int times;

        Repeated(int times) {
            this.times = times;
        }

        @Override
        public String get(int index) {
            return "a";
        }

        @Override
        public int size() {
            return times;
        }
    }

    private static <M extends Map<String, String>> M filled(M map) {
        map.put("a", "1");
        return map;
    }

    static Stream<Named<Object>> withBehaviour() {
        Comparator<String> anyCase = String.CASE_INSENSITIVE_ORDER;
        Page page = new Page();
        page.total = 7;
        Properties defaults = new Properties();
        defaults.setProperty("a", "1");
        Map<String, String> bounded = new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
                return size() > 2;
            }
        };
        return Stream.of(
                named("TreeMap", filled(new TreeMap<>(anyCase))),
                named("empty TreeMap", new TreeMap<>(anyCase)),
                named("ConcurrentSkipListMap", filled(new ConcurrentSkipListMap<>(anyCase))),
                named("descendingMap", filled(new TreeMap<>()).descendingMap()),
                named(
                        "wrapped TreeMap",
                        Collections.unmodifiableMap(Collections.synchronizedMap(new TreeMap<>(anyCase)))),
                named("TreeSet", new TreeSet<>(anyCase)),
                named("wrapped TreeSet", Collections.unmodifiableSet(new TreeSet<>(anyCase))),
                named("PriorityQueue", new PriorityQueue<>(anyCase)),
                named("PriorityBlockingQueue", new PriorityBlockingQueue<>(1, anyCase)),
                named("bounded queue", new ArrayBlockingQueue<>(3)),
                named("stack as a queue", Collections.asLifoQueue(new ArrayDeque<>())),
                named("access order", filled(new LinkedHashMap<>(4, 1, true))),
                named("wrapped access order", Collections.synchronizedMap(new LinkedHashMap<>(4, 1, true))),
                named("access order in a subclass", filled(new Recent(true))),
                named("set by identity", Collections.newSetFromMap(new IdentityHashMap<>())),
                named("IdentityHashMap", filled(new IdentityHashMap<>())),
                named("WeakHashMap", filled(new WeakHashMap<>())),
                named("Properties with defaults", new Properties(defaults)),
                named("subclass with state", page),
                named("subclass with a method", bounded),
                named("list of its own", new Repeated(2)),
                named("lambda", (IntUnaryOperator) i -> i));
    }

    @Large
    @ParameterizedTest
    @MethodSource("withBehaviour")
    void itIsRefusedAtAnyPlaceAndAfterAnyNumberOfPlainValues(Object value) {
        List<Object> plain = places("a");
        List<Object> places = places(value);
        for (int i = 0; i < places.size(); i++) {
            for (int n = 0; n < 20; n++) {
                fields.encode(plain.get(i));
            }
            Object place = places.get(i);
            assertThatThrownBy(() -> fields.encode(place), "place %d", i).isInstanceOf(ValueException.class);
        }
    }

    private static List<Object> places(Object value) {
        Object deep = value;
        for (int i = 0; i < 120; i++) {
            deep = new Holder(deep);
        }
        return List.of(
                value,
                new Holder(value),
                new Entity(value),
                List.of("a", value),
                Map.of("a", value),
                new HashSet<>(Set.of(new Holder(value))),
                new HashMap<>(Map.of(new Holder(value), "a")),
                Optional.of(value),
                new Object[] {"a", value},
                deep);
    }

    @ParameterizedTest
    @MethodSource("withBehaviour")
    @SuppressWarnings("unchecked")
    void aDeclaredTypeDoesNotHideIt(Object value) {
        ValueCodec<Declared> codec = ValueCodec.json(Declared.class);
        Declared declared = new Declared(
                value instanceof Map<?, ?> ? (Map<String, String>) value : null,
                value instanceof Set<?> ? (Set<String>) value : null,
                value instanceof Queue<?> ? (Queue<String>) value : null,
                value instanceof List<?> ? (List<String>) value : null);
        Entity entity = new Entity();
        if (value instanceof IntUnaryOperator rule) {
            entity.rule = rule;
            assertThatThrownBy(() -> ValueCodec.json(Entity.class).encode(entity))
                    .hasMessageContaining("rule was");
        } else {
            assertThatThrownBy(() -> codec.encode(declared)).isInstanceOf(ValueException.class);
        }
    }

    private Object back(Object value) {
        return fields.decode(fields.encode(value));
    }

    @Test
    void whatAClassMakesByItselfComesBack() {
        assertThat(((Headers) back(filled(new Headers()))).get("A")).isEqualTo("1");
        assertThat(back(new Names())).isInstanceOf(Names.class);
        assertThat(back(Collections.unmodifiableSortedMap(filled(new TreeMap<>()))))
                .isInstanceOf(SortedMap.class);
        assertThat(back(new Page())).isInstanceOf(Page.class);
        assertThat(back(filled(new Recent()))).isInstanceOf(Recent.class);
        assertThat(back(new EnumMap<>(Map.of(CachedTypes.Size.LARGE, 1)))).isInstanceOf(EnumMap.class);
        assertThat(back(filled(new TreeMap<>()).headMap("b"))).isInstanceOf(SortedMap.class);
        assertThat(back(filled(new TreeMap<>(Comparator.naturalOrder())))).isInstanceOf(TreeMap.class);
    }

    @Test
    void plainValuesInUnusualFormsAreStored() {
        Set<String> ordered = Collections.unmodifiableSet(new LinkedHashSet<>(List.of("b", "c", "a")));
        assertThat(back(ordered)).hasToString("[b, c, a]");
        assertThat(back(new HashMap<String, String>() {
                    {
                        put("a", "1");
                    }
                }))
                .isEqualTo(Map.of("a", "1"));

        ValueCodec<Declared> codec = ValueCodec.json(Declared.class);
        Declared declared = new Declared(filled(new TreeMap<>()), ordered, null, List.of());
        assertThat(codec.decode(codec.encode(declared))).hasToString(declared.toString());

        Entity entity = new Entity();
        assertThat(entity.hashCode()).isOne();
        assertThat(ValueCodec.json(Entity.class).encode(entity)).asString().doesNotContain("cachedHash");
    }

    @Test
    void aSubclassDoesNotComeBackAsItsBase() {
        Entity special = new Entity() {
            @Override
            public String toString() {
                return "special";
            }
        };
        assertThatThrownBy(() -> ValueCodec.json(Entity.class).encode(special)).isInstanceOf(ValueException.class);
    }

    @Test
    void aTextWithHalfACharacterIsRefused() {
        assertThatThrownBy(() -> ValueCodec.strings().encode("a\uD83D")).isInstanceOf(ValueException.class);
        assertThatThrownBy(() -> ValueCodec.strings().encode("\uD83Da")).isInstanceOf(ValueException.class);
        assertThatThrownBy(() -> ValueCodec.strings().encode("\uD83D\uDE00\uDE00"))
                .isInstanceOf(ValueException.class);
        assertThat(ValueCodec.strings().encode("?\uD83D\uDE00")).hasSize(5);
    }

    @Test
    void whatReleasedClientsStoredForSuchValuesLoads() {
        assertThat(fields.decode("{\"@class\":\"java.util.LinkedHashMap\",\"z\":1,\"a\":2}".getBytes(UTF_8)))
                .hasToString("{z=1, a=2}");
        assertThat(fields.decode("[\"java.util.LinkedHashSet\",[\"z\",\"a\"]]".getBytes(UTF_8)))
                .hasToString("[z, a]");
        assertThat(fields.decode("{\"@class\":\"java.util.IdentityHashMap\",\"a\":2}".getBytes(UTF_8)))
                .hasToString("{a=2}");
        assertThat(fields.decode("[\"java.util.Collections$UnmodifiableSet\",[\"a\"]]".getBytes(UTF_8)))
                .isEqualTo(Set.of("a"));
    }
}
