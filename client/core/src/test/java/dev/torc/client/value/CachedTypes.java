package dev.torc.client.value;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.File;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.Date;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;

/** Values of the types that people put into caches. */
final class CachedTypes {
    /**
     * One type.
     *
     * @param type as it is given to {@link ValueCodec#json(Type)}
     */
    record Example(String group, String name, Type type, Object value) {
        @Override
        public String toString() {
            return name;
        }
    }

    record Money(BigDecimal amount, Currency currency) {}

    record Order(int id, Money total, List<String> notes, Map<Integer, Money> lines, ZonedDateTime at) {}

    record Page<T>(List<T> items, T first, int number) {}

    record Picture(byte[] data, int[][] points) {}

    record Anything(Object value, Collection<?> values) {}

    sealed interface Shape {}

    record Circle(double radius) implements Shape {}

    record Box(Shape inner, String name) implements Shape {}

    enum Size {
        SMALL,
        LARGE {
            @Override
            public String toString() {
                return "large";
            }
        }
    }

    /** A class with getters and setters. */
    public static class Bean {
        private String name;
        private List<Bean> children = new ArrayList<>();

        public String getName() {
            return name;
        }

        public void setName(String name) {
            this.name = name;
        }

        public List<Bean> getChildren() {
            return children;
        }

        public void setChildren(List<Bean> children) {
            this.children = children;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bean bean && Objects.equals(name, bean.name) && children.equals(bean.children);
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, children);
        }
    }

    /** An immutable class with getters and a constructor. */
    public static final class Fixed {
        private final String name;
        private final long count;

        public Fixed(String name, long count) {
            this.name = name;
            this.count = count;
        }

        public String getName() {
            return name;
        }

        public long getCount() {
            return count;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Fixed fixed && name.equals(fixed.name) && count == fixed.count;
        }

        @Override
        public int hashCode() {
            return Objects.hash(name, count);
        }
    }

    /** A class with fields alone, and without an {@code equals}. */
    static class Closed {
        private final Instant since;
        private final transient Object lock = new Object();

        Closed(Instant since) {
            this.since = since;
        }

        boolean isLocked() {
            return Thread.holdsLock(lock);
        }

        Instant when() {
            return since;
        }
    }

    /** A class with a field that is kept out of the cache by intention. */
    public static class Partly {
        public String name;

        @JsonIgnore
        public String secret;
    }

    private static final ZonedDateTime BERLIN =
            ZonedDateTime.of(2026, 3, 1, 0, 30, 0, 123_456_789, ZoneId.of("Europe/Berlin"));
    private static final Order ORDER = new Order(
            7,
            new Money(new BigDecimal("12.50"), Currency.getInstance("EUR")),
            Arrays.asList("a", null),
            Map.of(1, new Money(BigDecimal.ONE, Currency.getInstance("USD"))),
            BERLIN);

    private final List<Example> all = new ArrayList<>();
    private String group = "";

    private void add(Type type, Object value) {
        add(name(type), type, value);
    }

    private void add(String name, Type type, Object value) {
        all.add(new Example(group, name, type, value));
    }

    private static String name(Type type) {
        return type.getTypeName().replaceAll("[a-z.]+\\.(\\w+\\$)?([A-Z])", "$2");
    }

    static List<Example> all() {
        CachedTypes types = new CachedTypes();
        try {
            types.add();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return types.all;
    }

    private void add() throws Exception {
        group = "text and numbers";
        add(String.class, "Grüße \u0000 \uD83D\uDE00");
        add(Character.class, 'ß');
        add(Boolean.class, true);
        add(Byte.class, (byte) -1);
        add(Short.class, (short) -300);
        add(Integer.class, Integer.MIN_VALUE);
        add(Long.class, Long.MAX_VALUE);
        add(Float.class, 0.1f);
        add(Double.class, Double.NaN);
        add(BigInteger.class, BigInteger.TWO.pow(200));
        add(BigDecimal.class, new BigDecimal("1.500"));
        add(UUID.class, UUID.fromString("00000000-0000-4000-8000-000000000001"));
        add("enum", Size.class, Size.LARGE);
        add(AtomicInteger.class, new AtomicInteger(5));
        add(AtomicLong.class, new AtomicLong(5));
        add(AtomicBoolean.class, new AtomicBoolean(true));
        add(new TypeReference<AtomicReference<String>>() {}.getType(), new AtomicReference<>("a"));
        add(StringBuilder.class, new StringBuilder("ab"));

        group = "time";
        add(Instant.class, Instant.parse("2026-12-23T06:45:00.123456789Z"));
        add(ZonedDateTime.class, BERLIN);
        add(OffsetDateTime.class, OffsetDateTime.of(2026, 1, 1, 0, 0, 0, 1, ZoneOffset.ofHours(5)));
        add(OffsetTime.class, OffsetTime.of(1, 2, 3, 4, ZoneOffset.ofHours(-5)));
        add(LocalDate.class, LocalDate.of(2026, 2, 28));
        add(LocalTime.class, LocalTime.of(23, 59, 59, 999_999_999));
        add(LocalDateTime.class, LocalDateTime.of(2026, 2, 28, 1, 2));
        add(Duration.class, Duration.ofNanos(1_234_567_890_123L));
        add(Period.class, Period.of(1, 2, 3));
        add(Year.class, Year.of(2026));
        add(YearMonth.class, YearMonth.of(2026, 12));
        add(MonthDay.class, MonthDay.of(2, 29));
        add(DayOfWeek.class, DayOfWeek.FRIDAY);
        add(ZoneId.class, ZoneId.of("America/New_York"));
        add(ZoneOffset.class, ZoneOffset.ofHours(2));
        add(Date.class, new Date(1_700_000_000_123L));
        add("java.sql.Date", java.sql.Date.class, java.sql.Date.valueOf("2026-02-28"));
        add(Timestamp.class, Timestamp.valueOf("2026-02-28 01:02:03.123456789"));
        add("Calendar", GregorianCalendar.class, calendar());
        add(TimeZone.class, TimeZone.getTimeZone("Europe/Berlin"));

        group = "other types of the JDK";
        add(URI.class, URI.create("https://example.org/a?b=c#d"));
        add(URL.class, URI.create("https://example.org/a").toURL());
        add(Locale.class, Locale.forLanguageTag("de-CH"));
        add(Currency.class, Currency.getInstance("CHF"));
        add(Path.class, Path.of("/tmp/a b"));
        add(File.class, new File("/tmp/a b"));
        add(Pattern.class, Pattern.compile("a+b"));
        add("Charset", java.nio.charset.Charset.class, StandardCharsets.UTF_8);
        add(InetAddress.class, InetAddress.getByAddress(new byte[] {10, 0, 0, 1}));
        add(InetSocketAddress.class, InetSocketAddress.createUnresolved("example.org", 80));
        add(Class.class, String.class);
        add(BitSet.class, BitSet.valueOf(new long[] {5, 1L << 40}));
        add(Properties.class, properties());
        add("Exception", IllegalStateException.class, new IllegalStateException("broken"));
        add(new TypeReference<Optional<String>>() {}.getType(), Optional.of("a"));
        add("empty Optional", new TypeReference<Optional<String>>() {}.getType(), Optional.empty());
        add(OptionalInt.class, OptionalInt.of(5));
        add(OptionalLong.class, OptionalLong.of(5));
        add(OptionalDouble.class, OptionalDouble.empty());

        group = "arrays";
        add(byte[].class, new byte[] {0, -1, 5});
        add(char[].class, new char[] {'a', 'b'});
        add(int[].class, new int[] {1, 2});
        add(long[][].class, new long[][] {{1}, {}, {2, 3}});
        add(double[].class, new double[] {1.5, Double.POSITIVE_INFINITY});
        add(boolean[].class, new boolean[] {true, false});
        add(String[].class, new String[] {"a", null});
        add("Object[]", Object[].class, new Object[] {1, 2L, "a", null, LocalDate.EPOCH});
        add("array of records", Order[].class, new Order[] {ORDER});

        group = "collections";
        Type strings = new TypeReference<List<String>>() {}.getType();
        Type integers = new TypeReference<List<Integer>>() {}.getType();
        Type set = new TypeReference<Set<String>>() {}.getType();
        add("List.of", strings, List.of("a", "b", "c"));
        add("ArrayList with null", strings, new ArrayList<>(Arrays.asList("a", null)));
        add("LinkedList", strings, new LinkedList<>(List.of("a", "b")));
        add("Arrays.asList", strings, Arrays.asList("a", null));
        add("subList", strings, new ArrayList<>(List.of("a", "b", "c")).subList(1, 3));
        add("subList of List.of", strings, List.of("a", "b", "c", "d").subList(1, 3));
        add("Stream.toList", integers, Stream.of(1, null, 3).toList());
        add("Collections.emptyList", strings, Collections.emptyList());
        add("Collections.nCopies", strings, Collections.nCopies(3, "a"));
        add("Collections.singletonList", strings, Collections.singletonList("a"));
        add("Collections.unmodifiableList", strings, Collections.unmodifiableList(new ArrayList<>(List.of("a"))));
        add("Collections.synchronizedList", strings, Collections.synchronizedList(new ArrayList<>(List.of("a"))));
        add("CopyOnWriteArrayList", strings, new CopyOnWriteArrayList<>(List.of("a")));
        add("List<Long>", new TypeReference<List<Long>>() {}.getType(), List.of(1L, 2L));
        add("Set.of", set, Set.of("a", "b"));
        add("HashSet with null", set, new HashSet<>(Arrays.asList("a", null)));
        add(
                "LinkedHashSet",
                new TypeReference<LinkedHashSet<String>>() {}.getType(),
                new LinkedHashSet<>(List.of("b", "a")));
        add("TreeSet", new TypeReference<TreeSet<Integer>>() {}.getType(), new TreeSet<>(List.of(3, 1)));
        add("keySet", set, new HashMap<>(Map.of("a", 1)).keySet());
        add(
                "values of a map",
                new TypeReference<Collection<Integer>>() {}.getType(),
                new HashMap<>(Map.of("a", 1)).values());
        add("EnumSet", new TypeReference<EnumSet<Size>>() {}.getType(), EnumSet.of(Size.LARGE));
        add("ArrayDeque", new TypeReference<Deque<String>>() {}.getType(), new ArrayDeque<>(List.of("a", "b")));
        add(
                "PriorityQueue",
                new TypeReference<PriorityQueue<Integer>>() {}.getType(),
                new PriorityQueue<>(List.of(3, 1, 2)));
        add(
                "List of lists",
                new TypeReference<List<List<Integer>>>() {}.getType(),
                List.of(List.of(1), List.of(), Arrays.asList(2, null)));

        group = "maps";
        add("Map.of", new TypeReference<Map<String, Integer>>() {}.getType(), Map.of("a", 1, "b", 2));
        add(
                "HashMap with null",
                new TypeReference<Map<String, Integer>>() {}.getType(),
                new HashMap<>(Collections.singletonMap("a", null)));
        Map<String, Integer> ordered = new LinkedHashMap<>();
        ordered.put("z", 1);
        ordered.put("a", 2);
        add("LinkedHashMap", new TypeReference<LinkedHashMap<String, Integer>>() {}.getType(), ordered);
        add("TreeMap", new TypeReference<TreeMap<String, Integer>>() {}.getType(), new TreeMap<>(ordered));
        add(
                "Collections.unmodifiableMap",
                new TypeReference<Map<String, Integer>>() {}.getType(),
                Collections.unmodifiableMap(ordered));
        add("subMap", new TypeReference<Map<String, Integer>>() {}.getType(), new TreeMap<>(ordered).headMap("b"));
        add(
                "ConcurrentHashMap",
                new TypeReference<ConcurrentHashMap<String, Integer>>() {}.getType(),
                new ConcurrentHashMap<>(ordered));
        add(
                "ConcurrentSkipListMap",
                new TypeReference<ConcurrentSkipListMap<String, Integer>>() {}.getType(),
                new ConcurrentSkipListMap<>(ordered));
        add(
                "Map<Integer, String>",
                new TypeReference<Map<Integer, String>>() {}.getType(),
                new HashMap<>(Map.of(1, "a", -2, "b")));
        add(
                "Map<Long, List<Money>>",
                new TypeReference<Map<Long, List<Money>>>() {}.getType(),
                Map.of(1L, List.of(ORDER.total)));
        add(
                "Map<LocalDate, Integer>",
                new TypeReference<Map<LocalDate, Integer>>() {}.getType(),
                Map.of(LocalDate.EPOCH, 1));
        add("Map<UUID, String>", new TypeReference<Map<UUID, String>>() {}.getType(), Map.of(new UUID(1, 2), "a"));
        add(
                "Map<Size, String>",
                new TypeReference<Map<Size, String>>() {}.getType(),
                Map.of(Size.SMALL, "a", Size.LARGE, "b"));
        add("EnumMap", new TypeReference<EnumMap<Size, String>>() {}.getType(), new EnumMap<>(Map.of(Size.LARGE, "b")));
        add("Map<Money, String>", new TypeReference<Map<Money, String>>() {}.getType(), Map.of(ORDER.total, "a"));
        add("Map.entry", new TypeReference<Map.Entry<String, Integer>>() {}.getType(), Map.entry("a", 1));
        add("SimpleEntry", new TypeReference<Map.Entry<String, Integer>>() {}.getType(), new SimpleEntry<>("a", 1));

        group = "classes of your own";
        add("record", Order.class, ORDER);
        add("record with arrays", Picture.class, new Picture(new byte[] {1}, new int[][] {{1, 2}, {3}}));
        add(
                "record with parameters",
                new TypeReference<Page<Order>>() {}.getType(),
                new Page<>(List.of(ORDER), ORDER, 1));
        add("record with Object", Anything.class, new Anything(5L, List.of(1, 2L, LocalDate.EPOCH)));
        add("sealed interface", Shape.class, new Box(new Circle(1.5), "b"));
        add("class with getters and setters", Bean.class, bean());
        add("final class without setters", Fixed.class, new Fixed("a", 5));
        add("class with fields alone", Closed.class, new Closed(Instant.EPOCH));
        add("class with @JsonIgnore", Partly.class, partly());
        add("List of records", new TypeReference<List<Order>>() {}.getType(), List.of(ORDER));

        group = "others";
        add("Stream", new TypeReference<Stream<String>>() {}.getType(), Stream.of("a"));
        add("Thread", Thread.class, Thread.currentThread());
        add("lambda", Comparator.class, (Comparator<String>) (a, b) -> 0);
        add("InputStream", java.io.InputStream.class, new java.io.ByteArrayInputStream(new byte[] {1}));
        add("IdentityHashMap", IdentityHashMap.class, new IdentityHashMap<>(ordered));
        add("WeakHashMap", WeakHashMap.class, new WeakHashMap<>(ordered));
        add("LinkedHashMap in access order", LinkedHashMap.class, new LinkedHashMap<>(4, 1, true));
        add("TreeSet with a comparator", TreeSet.class, new TreeSet<>(String.CASE_INSENSITIVE_ORDER));
        add("PriorityQueue with a comparator", PriorityQueue.class, new PriorityQueue<>(String.CASE_INSENSITIVE_ORDER));
        add("TreeMap with a comparator", new TypeReference<TreeMap<String, Integer>>() {}.getType(), reversed(ordered));
    }

    private static TreeMap<String, Integer> reversed(Map<String, Integer> map) {
        TreeMap<String, Integer> reversed = new TreeMap<>(Comparator.reverseOrder());
        reversed.putAll(map);
        return reversed;
    }

    private static GregorianCalendar calendar() {
        GregorianCalendar calendar = new GregorianCalendar(TimeZone.getTimeZone("Europe/Berlin"));
        calendar.setTimeInMillis(1_700_000_000_123L);
        return calendar;
    }

    private static Properties properties() {
        Properties properties = new Properties();
        properties.setProperty("a", "b");
        return properties;
    }

    private static Bean bean() {
        Bean child = new Bean();
        child.setName("child");
        Bean bean = new Bean();
        bean.setChildren(List.of(child));
        return bean;
    }

    private static Partly partly() {
        Partly partly = new Partly();
        partly.name = "a";
        partly.secret = "b";
        return partly;
    }
}
