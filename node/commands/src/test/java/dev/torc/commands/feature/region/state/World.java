package dev.torc.commands.feature.region.state;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Three regions that write to the same keys. Their events are lost, repeated and reordered, their clocks differ and
 * jump, and they evict values. The world also keeps what a perfect observer would know.
 */
final class World {
    static final List<String> KEYS = List.of("counter", "text", "set", "any");
    private static final int REGIONS = 3;
    private static final int STRING = 1;
    private static final int SET = 3;
    private static final long START_MS = 1_700_000_000_000L;

    private record Event(int to, String key, byte[] state) {}

    /** A value's life, which begins with a SET or DEL. */
    private record Life(String key, long base, int type) {}

    private static final class Region {
        final int number;
        final Map<String, KeyState> states = new HashMap<>();
        long aheadMs;
        long last;

        Region(int number) {
            this.number = number;
        }

        KeyState state(String key) {
            return states.getOrDefault(key, KeyState.UNKNOWN);
        }
    }

    private final SplittableRandom random;
    private final List<Region> regions = new ArrayList<>();
    private final List<Event> underway = new ArrayList<>();

    /** Highest stamp of a SET or DEL of each key, and whether it was a DEL. */
    private final Map<String, Long> lastWhole = new HashMap<>();

    private final Map<Life, Long> added = new HashMap<>();
    private final Map<Life, Map<String, Element>> elements = new HashMap<>();
    private final StringBuilder story = new StringBuilder();
    private long nowMs = START_MS;

    World(long seed) {
        random = new SplittableRandom(seed);
        for (int i = 1; i <= REGIONS; i++) {
            regions.add(new Region(i));
        }
    }

    String story() {
        return story.toString();
    }

    private void tell(String format, Object... values) {
        story.append(String.format(format, values)).append('\n');
    }

    /** Plays a number of random steps. */
    void play(int steps) {
        for (int i = 0; i < steps; i++) {
            nowMs += random.nextInt(20);
            Region region = regions.get(random.nextInt(REGIONS));
            switch (random.nextInt(10)) {
                case 0 -> region.aheadMs = random.nextInt(-2_000, 2_000);
                case 1, 2, 3, 4 -> write(region, KEYS.get(random.nextInt(KEYS.size())));
                case 5, 6 -> send(region, KEYS.get(random.nextInt(KEYS.size())));
                case 7 -> evict(region, KEYS.get(random.nextInt(KEYS.size())));
                default -> deliver();
            }
        }
    }

    private long stamp(Region region, KeyState state) {
        long clock = Stamp.of(nowMs + region.aheadMs, region.number);
        region.last = Math.max(clock, Stamp.after(Math.max(region.last, state.newest()), region.number));
        return region.last;
    }

    private void write(Region region, String key) {
        long localMs = nowMs + region.aheadMs;
        KeyState before = region.state(key).current(localMs);
        long stamp = stamp(region, before);
        KeyState after = switch (key) {
            case "counter" -> random.nextInt(5) > 0 ? add(region, key, before, stamp) : whole(key, stamp, "10");
            case "set" -> random.nextInt(8) > 0 ? change(key, before, stamp) : delete(key, stamp);
            case "text" -> random.nextInt(3) > 0 ? whole(key, stamp, "v" + stamp) : delete(key, stamp);
            default ->
                switch (random.nextInt(5)) {
                    case 0 -> delete(key, stamp);
                    case 1 -> whole(key, stamp, "7");
                    case 2 -> change(key, before, stamp);
                    case 3 ->
                        before.type() == KeyState.DELETED
                                ? before
                                : before.expiring(stamp, localMs + random.nextInt(200));
                    default -> add(region, key, before, stamp);
                };
        };
        region.states.put(key, after);
        tell("%d ms, region %d: %s is %s", nowMs - START_MS, region.number, key, after);
    }

    private KeyState whole(String key, long stamp, String value) {
        lastWhole.merge(key, stamp, Math::max);
        return KeyState.stored(stamp, STRING, value, "", Expiry.NEVER);
    }

    private KeyState delete(String key, long stamp) {
        lastWhole.merge(key, stamp, Math::max);
        return KeyState.deleted(stamp);
    }

    private KeyState add(Region region, String key, KeyState before, long stamp) {
        if (before.type() == SET) {
            return before; // the wrong type
        }
        int by = random.nextInt(1, 5);
        added.merge(new Life(key, before.base(), STRING), (long) by, Long::sum);
        String text = before.text();
        long found = isNumber(text) ? Long.parseLong(text) : 0;
        return before.added(STRING, region.number, stamp, BigDecimal.valueOf(found), BigDecimal.valueOf(found + by));
    }

    private static boolean isNumber(String text) {
        return text != null && !text.startsWith("v");
    }

    private KeyState change(String key, KeyState before, long stamp) {
        if (before.type() == STRING) {
            return before;
        }
        String name = "m" + random.nextInt(4);
        Element element = random.nextBoolean() ? new Element(stamp, true, 0, "") : Element.removed(stamp);
        elements.computeIfAbsent(new Life(key, before.base(), SET), _ -> new HashMap<>())
                .merge(name, element, (a, b) -> a.compareTo(b) > 0 ? a : b);
        return before.changed(SET, Map.of(name, element));
    }

    /** A region that evicts a value still has its stamps. */
    private void evict(Region region, String key) {
        KeyState state = region.state(key);
        if (state.type() == STRING && state.parts().isEmpty()) {
            region.states.put(
                    key, new KeyState(state.base(), STRING, null, "", state.expiry(), state.parts(), state.elements()));
            tell("%d ms, region %d evicts %s", nowMs - START_MS, region.number, key);
        }
    }

    private void send(Region from, String key) {
        byte[] state = StateFormat.write(from.state(key), false);
        for (Region to : regions) {
            if (to != from && random.nextInt(5) > 0) {
                underway.add(new Event(to.number, key, state));
            }
        }
    }

    private void deliver() {
        if (!underway.isEmpty()) {
            int at = random.nextInt(underway.size());
            merge(underway.get(at));
            if (random.nextInt(4) > 0) {
                underway.remove(at);
            }
        }
    }

    private void merge(Event event) {
        Region to = regions.get(event.to - 1);
        KeyState merged = Merge.of(to.state(event.key), Objects.requireNonNull(StateFormat.read(event.state)));
        to.states.put(event.key, merged);
        tell("%d ms, region %d merges: %s is %s", nowMs - START_MS, event.to, event.key, merged);
    }

    /** Brings everything everywhere: first what is under way, then each region's state of each key. */
    void calmDown() {
        underway.forEach(this::merge);
        underway.clear();
        for (int round = 0; round < 2; round++) {
            for (Region from : regions) {
                for (String key : KEYS) {
                    byte[] state = StateFormat.write(from.state(key), false);
                    regions.forEach(to -> merge(new Event(to.number, key, state)));
                }
            }
        }
        nowMs += 10_000;
    }

    /** Returns what is wrong; "" if nothing is. */
    String fault() {
        for (String key : KEYS) {
            KeyState state = regions.getFirst().state(key);
            for (Region other : regions) {
                if (!other.state(key).equals(state)) {
                    return key + " is " + state + " in region 1, but " + other.state(key) + " in " + other.number;
                }
            }
            String fault = faultOf(key, state);
            if (!fault.isEmpty()) {
                return key + " is " + state + ": " + fault;
            }
        }
        return "";
    }

    private String faultOf(String key, KeyState state) {
        if (state.base() < lastWhole.getOrDefault(key, Stamp.NONE)) {
            return "a later SET or DEL is forgotten";
        }
        Life life = new Life(key, state.base(), state.type());
        if (state.type() == STRING && !state.parts().isEmpty()) {
            long sum = state.parts().values().stream()
                    .mapToLong(part -> part.sum().longValueExact())
                    .sum();
            long expected = added.getOrDefault(life, 0L);
            return sum == expected ? "" : "increments are " + sum + " (expected: " + expected + ")";
        }
        if (state.type() == SET) {
            Map<String, Element> expected = elements.getOrDefault(life, Map.of());
            return state.elements().equals(expected) ? "" : "members (expected: " + expected + ")";
        }
        return "";
    }
}
