package dev.torc.runner;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A compiled Maven module. The root POM explains the {@code torc.test.*} properties that a module may set.
 *
 * @param name the module's directory, relative to the project's
 * @param properties the POM's {@code torc.*} properties. As in Maven, the command line overrides them
 */
record TestModule(String name, Path directory, Map<String, String> properties) {
    static final String CLASS_PATH_FILE = "target/test-class-path";

    private static final Pattern IN_POM = Pattern.compile("<(torc\\.[\\w.]+)>([^<]*)<");
    private static final Pattern IN_FLAGS = Pattern.compile("-D(torc\\.[\\w.]+)=(.*)");

    static TestModule read(Options options, String name) throws IOException {
        Path directory = options.root().resolve(name);
        String pom = Files.readString(directory.resolve("pom.xml")).replace("${project.basedir}", directory.toString());
        Map<String, String> properties = new HashMap<>();
        Stream.concat(
                        IN_POM.matcher(pom).results(),
                        IN_FLAGS.matcher(String.join("\n", options.jvmFlags())).results())
                .forEachOrdered(property -> properties.put(property.group(1), property.group(2)));
        return new TestModule(name, directory, properties);
    }

    /** Whether all tests of the module are large, whatever their tags say. */
    boolean isLarge() {
        return Boolean.parseBoolean(properties.get("torc.test.large"));
    }

    /** Guesses from the class file, without loading it. Only the order of the tests depends on the answer. */
    boolean hasLargeTests(String className) throws IOException {
        Path file = directory.resolve("target/test-classes/" + className.replace('.', '/') + ".class");
        return isLarge() || Files.readString(file, StandardCharsets.ISO_8859_1).contains("dev/torc/peers/Large");
    }

    Lane laneOf(String className) {
        return new Lane(
                this, lists("torc.test.serial", className) ? 1 : number("torc.test.jvms"), compilerOf(className));
    }

    private int compilerOf(String className) {
        if (lists("torc.test.unoptimized", className)) {
            return 1;
        }
        return lists("torc.test.optimized", className) ? 4 : number("torc.test.compiler");
    }

    private boolean lists(String property, String className) {
        return Stream.of(properties.getOrDefault(property, "").split(",", -1))
                .anyMatch(pattern -> new TestName(pattern).matchesClass(className));
    }

    private int number(String property) {
        return Integer.parseInt(properties.getOrDefault(property, "1"));
    }

    /** Returns the names of the top-level classes among the compiled tests. */
    List<String> classes() throws IOException {
        Path classes = directory.resolve("target/test-classes");
        if (!Files.isDirectory(classes)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(classes)) {
            return files.map(file -> classes.relativize(file).toString())
                    .filter(file -> file.endsWith(".class") && !file.contains("$") && !file.contains("-"))
                    .map(file -> file.substring(0, file.lastIndexOf('.')).replace(File.separatorChar, '.'))
                    .sorted()
                    .toList();
        }
    }

    String classPath() throws IOException {
        return String.join(
                File.pathSeparator,
                directory.resolve("target/test-classes").toString(),
                directory.resolve("target/classes").toString(),
                Files.readString(directory.resolve(CLASS_PATH_FILE)).strip());
    }
}
