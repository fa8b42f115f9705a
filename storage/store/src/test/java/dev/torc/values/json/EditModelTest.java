package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Random commands change a document and a tree of lists and maps alike. A command has several edits. */
class EditModelTest {
    private static final Object REMOVED = new Object();
    private static final int VALUES_MAX = 8 << 20;

    private final StoredDocument parsed = new StoredDocument("0");

    /** Its scratch buffer has the new values of a command, one after the other. */
    private final StoredDocument values = new StoredDocument("0");

    private long lastRoot;
    private final Set<Edits.Result> results = EnumSet.noneOf(Edits.Result.class);
    private Random random = new Random(0);
    private int names;

    @AfterEach
    void close() {
        parsed.close();
        values.close();
    }

    @Test
    void behavesLikeListsAndMaps() {
        run(1, 12, 200);
    }

    @Large
    @Test
    void behavesLikeListsAndMapsWithDeepTrees() {
        run(2, 60, 5);
        run(3, 40, 500);
        run(4, 8, 5000);
    }

    private void run(long seed, int commands, int size) {
        random = new Random(seed);
        // With this much room the buffer never moves.
        values.scratch.extend(VALUES_MAX);
        values.scratch.truncate(0);
        Object model = List.of(container(size, true), container(size, false), value(size));
        try (StoredDocument stored = new StoredDocument(text(model));
                StoredDocument fresh = new StoredDocument("0")) {
            for (int command = 0; command < commands; command++) {
                Object[] next = {model};
                results.add(stored.edit(edits -> next[0] = edit(next[0], stored.place(), stored.document, edits)));
                model = next[0];
                values.scratch.truncate(0);
                String expected = text(model);
                assertThat(stored.text().equals(expected))
                        .as("text after command %d of seed %d", command, seed)
                        .isTrue();
                stored.document.check();
                if (command % 10 == 0) {
                    assertThat(stored.document.digest())
                            .isEqualTo(fresh.set(expected).document.digest());
                    assertThat(stored.document.isEqual(stored.root(), fresh.document, fresh.root()))
                            .isTrue();
                    stored.document.copy(stored.root(), stored.scratch.begin(fresh.value.getByte(0)));
                    new Document().open(stored.scratch).check();
                }
            }
        }
        assertThat(results).contains(Edits.Result.PATCH);
    }

    /** Edits a node, and returns what it becomes. */
    private Object edit(Object model, Place place, Document document, Edits edits) {
        int depth = Format.depth(place.node());
        boolean isLeaf = !(model instanceof List || model instanceof Map);
        if (model instanceof String text && random.nextBoolean()) {
            String more = string(random.nextInt(8) == 0 ? 3000 : 30);
            edits.append(place, more.getBytes(UTF_8));
            return text + more;
        } else if (depth > 1 && random.nextInt(4) == 0) {
            edits.remove(place);
            return REMOVED;
        } else if (isLeaf || (depth > 1 && random.nextInt(4) == 0)) {
            Object value = value(random.nextInt(12) == 0 ? 300 : 3);
            switch (value) {
                case Long integer -> edits.replace(place, (long) integer);
                case Double real -> edits.replace(place, (double) real);
                case Boolean bool -> edits.replace(place, bool);
                default -> edits.replace(place, store(value), lastRoot);
            }
            return value;
        }
        List<Object> children = new ArrayList<>(model instanceof Map<?, ?> map ? map.values() : (List<?>) model);
        int size = children.size();
        if (depth > 0 && random.nextInt(60) == 0) {
            edits.clear(place);
            children.replaceAll(_ -> REMOVED);
        }
        int touched = Math.min(size, depth == 1 && random.nextInt(10) == 0 ? 200 : random.nextInt(3));
        for (int index : random.ints(0, size + (size == 0 ? 1 : 0))
                .distinct()
                .limit(touched)
                .toArray()) {
            if (children.get(index) != REMOVED) {
                Place child = place.child(index, document.child(place.node(), index));
                children.set(index, edit(children.get(index), child, document, edits));
            }
        }
        int more = depth == 0 ? 0 : random.nextInt(10) == 0 ? 300 : random.nextInt(3);
        return model instanceof Map<?, ?> map
                ? editObject(map, children, more, place, edits)
                : editArray(children, more, place, edits);
    }

    private Object editObject(Map<?, ?> old, List<Object> children, int more, Place place, Edits edits) {
        Map<Object, Object> members = new LinkedHashMap<>();
        int index = 0;
        for (Object name : old.keySet()) {
            members.put(name, children.get(index++));
        }
        members.values().removeIf(child -> child == REMOVED);
        for (int i = 0; i < more; i++) {
            String name = name();
            members.put(name, value(2));
            edits.add(place, name.getBytes(UTF_8), store(members.get(name)), lastRoot);
        }
        return members;
    }

    private Object editArray(List<Object> children, int more, Place place, Edits edits) {
        int size = children.size();
        while (place.parent() != null && random.nextInt(6) == 0) {
            int from = random.nextInt(size + 1);
            int to = Math.min(size, from + random.nextInt(size / 4 + 2));
            edits.removeRange(place, from, to);
            children.subList(from, to).replaceAll(_ -> REMOVED);
        }
        int at = random.nextBoolean() ? size : random.nextInt(size + 1);
        for (int i = 0; i < more; i++) {
            children.add(at + i, value(2));
            edits.insert(place, at, store(children.get(at + i)), lastRoot);
        }
        children.removeIf(child -> child == REMOVED);
        return children;
    }

    private Document store(Object value) {
        int length = parsed.set(text(value)).value.length();
        int start = values.scratch.length();
        assertThat(start + length).isLessThan(VALUES_MAX);
        values.scratch.add(parsed.value, 0, length);
        lastRoot = parsed.root();
        return new Document().open(new OpaqueBytes().of(values.scratch.address(start, length), length));
    }

    private Object value(int size) {
        return switch (random.nextInt(size > 3 ? 4 : size > 0 ? 12 : 8) + (size > 0 ? 0 : 4)) {
            case 0, 1 -> container(size, random.nextBoolean());
            case 2 -> string(10 * size);
            case 3 -> Stream.generate(this::real).limit(3L * size).toList();
            case 4 -> random.nextBoolean();
            case 5 -> real();
            case 6, 7 -> string(random.nextInt(400) == 0 ? 4000 : 30);
            default -> random.nextLong() >> random.nextInt(64);
        };
    }

    /** Returns a real that Java prints as JSON does. Most fit into a float. */
    private Double real() {
        return random.nextInt(300) == 0 ? 1 + random.nextDouble() : 1f + random.nextFloat();
    }

    private Object container(int size, boolean isObject) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < size; i++) {
            members.put(name(), value(Math.min(2, size / 2)));
        }
        return isObject ? members : new ArrayList<>(members.values());
    }

    private String name() {
        return string(random.nextInt(100) == 0 ? 200 : 6) + names++;
    }

    private String string(int most) {
        return random.ints(random.nextInt(most + 1), 0, 12)
                .mapToObj(i -> "abcdefgh\"\né€".substring(i, i + 1))
                .collect(joining());
    }

    private static String text(Object model) {
        return switch (model) {
            case String text -> '"' + text.replace("\"", "\\\"").replace("\n", "\\n") + '"';
            case List<?> list -> list.stream().map(EditModelTest::text).collect(joining(",", "[", "]"));
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> text(member.getKey()) + ":" + text(member.getValue()))
                        .collect(joining(",", "{", "}"));
            default -> model.toString();
        };
    }
}
