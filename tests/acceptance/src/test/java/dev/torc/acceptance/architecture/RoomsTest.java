package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the table of rooms in a large package's {@code package-info.java} with the compiled classes. */
class RoomsTest {
    private static final Pattern ROOM = Pattern.compile("(?m)^ \\* (\\w+): .*\\R((?: \\* {3}\\w.*\\R)+)");

    private static final String EXAMPLE = """
             * low: is used
             *   shared  Door
             *   own     Safe
             * high: is the user
             *   own     Guest
             *   uses    low
            """;

    private record Room(String name, List<String> shared, List<String> own, List<String> uses) {}

    @ParameterizedTest
    @CsvSource({"storage/store, dev/torc/store", "services/proxy, dev/torc/proxy/client"})
    void theTableOfRoomsIsTrue(String module, String packagePath) throws IOException {
        Path root = Project.ROOT.resolve(module);
        Path table = root.resolve("src/main/java/" + packagePath + "/package-info.java");

        assertThat(faults(Files.readString(table), references(root.resolve("target/classes"), packagePath)))
                .as("move the code to the room that may do this, or change the table in " + table)
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"compression", "ssd", "tags"})
    void aFeatureAndTheRestOfTheStoreMeetOnlyInMethods(String feature) throws IOException {
        assertThat(fieldsAcrossTheWallOf(feature))
                .as("call a method, or pass the object to the constructor")
                .isEmpty();
    }

    @Test
    void theRuleAboutFieldsFindsThoseOfTheCore() throws IOException {
        assertThat(fieldsAcrossTheWallOf("editors")).contains("StringEditor uses Partition.heap");
    }

    /**
     * Returns where a room of the store uses a field of Partition, and where others use its fields or one of its types.
     */
    private static Set<String> fieldsAcrossTheWallOf(String name) throws IOException {
        Path root = Project.ROOT.resolve("storage/store");
        List<String> inside =
                rooms(Files.readString(root.resolve("src/main/java/dev/torc/store/package-info.java"))).stream()
                        .filter(room -> room.name.equals(name))
                        .flatMap(room -> Stream.concat(room.shared.stream(), room.own.stream()))
                        .toList();
        assertThat(inside).isNotEmpty();
        Set<String> found = new TreeSet<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(root.resolve("target/classes/dev/torc/store"), "[A-Z]*.class")) {
            for (Path file : files) {
                String user = file.getFileName().toString().replaceFirst("[$.].*", "");
                for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                    if (entry instanceof FieldRefEntry field) {
                        String owner = field.owner().asSymbol().displayName();
                        boolean reachesIn = inside.contains(owner)
                                || !owner.equals(user)
                                        && inside.contains(field.typeSymbol().displayName());
                        if (inside.contains(user) ? owner.equals("Partition") : reachesIn) {
                            found.add(user + " uses " + owner + "." + field.name());
                        }
                    }
                }
            }
        }
        return found;
    }

    @Test
    void eachClassIsInExactlyOneRoom() {
        assertThat(faults(
                        EXAMPLE.replace("Guest", "Guest Safe Gone"),
                        Map.of("Door", Set.of(), "Safe", Set.of(), "Guest", Set.of("Door"), "New", Set.of())))
                .containsExactly("Gone does not exist", "New is in no room", "Safe is listed twice");
    }

    @Test
    void aRoomUsesOnlySharedClassesOfTheRoomsThatItNames() {
        assertThat(faults(
                        EXAMPLE,
                        Map.of("Door", Set.of("Safe"), "Safe", Set.of("Guest"), "Guest", Set.of("Door", "Safe"))))
                .containsExactly(
                        "Guest uses Safe, which low does not share",
                        "Safe uses Guest, but low may not use high",
                        "Safe uses Guest, which high does not share");
    }

    @Test
    void theTableAllowsNoMoreThanIsNeeded() {
        assertThat(faults(EXAMPLE, Map.of("Door", Set.of("Safe"), "Safe", Set.of(), "Guest", Set.of())))
                .containsExactly("high does not use low", "no other room uses Door");
    }

    /** Returns all differences between a table and the references of classes, in alphabetical order. */
    private static Set<String> faults(String table, Map<String, Set<String>> references) {
        Set<String> faults = new TreeSet<>();
        Map<String, Room> roomOf = new HashMap<>();
        List<Room> rooms = rooms(table);
        for (Room room : rooms) {
            for (List<String> types : List.of(room.shared, room.own)) {
                for (String type : types) {
                    if (roomOf.put(type, room) != null) {
                        faults.add(type + " is listed twice");
                    } else if (!references.containsKey(type)) {
                        faults.add(type + " does not exist");
                    }
                }
            }
        }
        references.keySet().stream()
                .filter(type -> !roomOf.containsKey(type))
                .forEach(type -> faults.add(type + " is in no room"));
        return faults.isEmpty() ? faultsOfUse(rooms, roomOf, references) : faults;
    }

    private static List<Room> rooms(String table) {
        return ROOM.matcher(table)
                .results()
                .map(room -> new Room(
                        room.group(1),
                        names(room.group(2), "shared"),
                        names(room.group(2), "own"),
                        names(room.group(2), "uses")))
                .toList();
    }

    private static Set<String> faultsOfUse(
            List<Room> rooms, Map<String, Room> roomOf, Map<String, Set<String>> references) {
        Set<String> faults = new TreeSet<>();
        Set<String> usedClasses = new HashSet<>();
        Set<List<String>> usedArrows = new HashSet<>();
        references.forEach((user, targets) -> {
            Room from = Objects.requireNonNull(roomOf.get(user));
            for (String target : targets) {
                Room to = Objects.requireNonNull(roomOf.get(target), target);
                if (from.equals(to)) {
                    continue;
                }
                usedClasses.add(target);
                usedArrows.add(List.of(from.name, to.name));
                if (!from.uses.contains(to.name)) {
                    faults.add("%s uses %s, but %s may not use %s".formatted(user, target, from.name, to.name));
                }
                if (!to.shared.contains(target)) {
                    faults.add("%s uses %s, which %s does not share".formatted(user, target, to.name));
                }
            }
        });
        for (Room room : rooms) {
            room.uses.stream()
                    .filter(other -> !usedArrows.contains(List.of(room.name, other)))
                    .forEach(other -> faults.add(room.name + " does not use " + other));
            room.shared.stream()
                    .filter(type -> !usedClasses.contains(type))
                    .forEach(type -> faults.add("no other room uses " + type));
        }
        return faults;
    }

    /** Returns the words that follow a label in the lines of one room. */
    private static List<String> names(String lines, String label) {
        List<String> names = new ArrayList<>();
        Matcher line = Pattern.compile("\\* +" + label + " +(.*)").matcher(lines);
        while (line.find()) {
            names.addAll(List.of(line.group(1).split(" +")));
        }
        return names;
    }

    /**
     * Returns the classes of the package that each of them names, nested classes included. It reads the constant pools,
     * because ArchUnit does not see a class whose constant the compiler has inlined.
     */
    private static Map<String, Set<String>> references(Path classes, String packagePath) throws IOException {
        Path folder = classes.resolve(packagePath);
        Pattern ofPackage = Pattern.compile(packagePath + "/([A-Z]\\w*)");
        Map<String, Set<String>> references = new HashMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "[A-Z]*.class")) {
            for (Path file : files) {
                String outermost = file.getFileName().toString().replaceFirst("[$.].*", "");
                Set<String> named = references.computeIfAbsent(outermost, _ -> new HashSet<>());
                for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                    if (entry instanceof Utf8Entry text) {
                        ofPackage.matcher(text.stringValue()).results().forEach(name -> named.add(name.group(1)));
                    }
                }
            }
        }
        return references;
    }
}
