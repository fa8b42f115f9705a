package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Keyspace;
import dev.torc.store.RangeWalk;
import dev.torc.store.types.OpaqueType;
import dev.torc.store.types.OpaqueTypes;
import dev.torc.store.types.ValueType;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/** Checks on the server without a path that no type is missing, and that each row is what its name says. */
final class RowChecks {
    private RowChecks() {}

    /** @param server has all that is written before a path */
    static void assertTypes(Story story, Server server) {
        SoftAssertions all = new SoftAssertions();
        for (Row row : story.rows) {
            if (row.type != null && row.attribute.equals(Attribute.NONE)) {
                String encoding =
                        server.expect("SELECT 0; OBJECT ENCODING " + row.key()).text();
                all.assertThat(encoding).as("encoding of %s", row).isEqualTo(row.type.encoding());
            }
        }
        all.assertThat(typesIn(server.keyspace()))
                .as("classes of the values in Type.ALL")
                .containsAll(leavesOf(ValueType.class).toList());
        all.assertAll();
    }

    private static Set<Class<?>> typesIn(Keyspace keyspace) {
        Set<Class<?>> types = new HashSet<>();
        RangeWalk walk = new RangeWalk(keyspace);
        keyspace.lockAll();
        try {
            long next = 0;
            do {
                next = 1
                        + walk.slice(
                                next,
                                -1,
                                1 << 20,
                                1,
                                (_, _, record) ->
                                        types.add(ValueType.ofRecord(record).getClass()));
            } while (next != 0);
        } finally {
            keyspace.unlockAll();
        }
        return types;
    }

    private static Stream<Class<?>> leavesOf(Class<?> type) {
        if (type == OpaqueType.class) {
            return OpaqueTypes.ALL.stream().map(Object::getClass);
        }
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(RowChecks::leavesOf)
                : Stream.of(type);
    }

    /** A path could lose an attribute unnoticed if no reply showed it. */
    static void assertAttributes(Story story) {
        assertThat(Stream.concat(story.before.stream(), story.meanwhile.stream())
                        .filter(turn -> story.replies(turn).hasError())
                        .map(turn -> turn.row() + " " + story.replies(turn)))
                .as("steps that the server refuses")
                .isEmpty();
        assertThat(story.rows.stream()
                        .filter(row -> isShown(story, row))
                        .map(row -> List.of(kind(row), row.attribute.name)))
                .as("types and attributes whose replies differ from those without the attribute")
                .containsAll(story.rows.stream()
                        .map(row -> List.of(kind(row), row.attribute.name))
                        .toList());
    }

    private static String kind(Row row) {
        return row.type == null ? "server" : row.type.name();
    }

    private static boolean isShown(Story story, Row row) {
        if (row.type == null) {
            return !story.states(row).getFirst().equals(story.replies(story.emptyLooks.get(story.rows.indexOf(row))));
        }
        Row plain = story.rows.stream()
                .filter(other -> Objects.equals(other.type, row.type) && other.isEdited == row.isEdited)
                .filter(other -> other.attribute.equals(Attribute.NONE))
                .findFirst()
                .orElseThrow();
        return row.equals(plain)
                || row.attribute.database != 0
                || !story.looksAt(row).equals(story.looksAt(plain));
    }
}
