package dev.torc.runner;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A compiled Maven module. The root POM explains the {@code torc.test.*} properties that a module may set.
 *
 * @param name the module's directory, relative to the project's
 * @param maxJvms how many of the module's classes may run at a time
 * @param isLarge whether all tests of the module are large, whatever their tags say
 * @param jvmFlags the flags that differ between modules
 */
record TestModule(String name, Path directory, int maxJvms, boolean isLarge, List<String> jvmFlags) {
    static TestModule read(Options options, String name) throws IOException {
        Path directory = options.root().resolve(name);
        String pom = Files.readString(directory.resolve("pom.xml"));
        List<String> flags = new ArrayList<>();
        flags.add("-XX:TieredStopAtLevel=" + property(options, pom, "torc.test.compiler", "1"));
        String serverJar = property(options, pom, "torc.server.jar", "");
        if (!serverJar.isEmpty()) {
            flags.add("-Dtorc.server.jar=" + serverJar.replace("${project.basedir}", directory.toString()));
        }
        return new TestModule(
                name,
                directory,
                Integer.parseInt(property(options, pom, "torc.test.jvms", "1")),
                Boolean.parseBoolean(property(options, pom, "torc.test.large", "false")),
                flags);
    }

    /** As in Maven, the command line overrides the POM. */
    private static String property(Options options, String pom, String name, String otherwise) {
        Matcher element = Pattern.compile("<" + Pattern.quote(name) + ">([^<]*)<").matcher(pom);
        return options.property(name, element.find() ? element.group(1) : otherwise);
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
                Files.readString(directory.resolve("target/test-class-path")).strip());
    }
}
