package dev.torc.testing;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a Java that can run the server, which may be newer than the application's. */
final class JavaHomes {
    private static final int MIN_VERSION = 25;
    private static final String VARIABLE = "TORC_JAVA_HOME";
    private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"(\\d{1,4})");

    private JavaHomes() {}

    /** Returns the path of the {@code java} program. */
    static String java() {
        return choose(System.getenv(VARIABLE), candidates());
    }

    /** @throws IllegalStateException if no Java is recent enough; the message says what to do */
    static String choose(@Nullable String named, List<Path> candidates) {
        return (named == null ? candidates.stream() : Stream.of(Path.of(named)))
                .filter(home -> versionOf(home) >= MIN_VERSION)
                .findFirst()
                .map(home -> home.resolve("bin/java").toString())
                .orElseThrow(
                        () -> new IllegalStateException(
                                "The Torc server needs JDK " + MIN_VERSION + " or later, but "
                                        + (named == null ? "none was found" : VARIABLE + "=" + named + " is not one")
                                        + ". Install one, and set " + VARIABLE
                                        + " if it is in an unusual place. Your application and its tests can stay on Java 17."));
    }

    private static List<Path> candidates() {
        List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        new TreeMap<>(System.getenv()).forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME")) {
                homes.add(Path.of(value));
            }
        });
        for (String bin : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            homes.add(Path.of(bin, ".."));
        }
        Path user = Path.of(System.getProperty("user.home"));
        for (String parent : List.of(
                "/usr/lib/jvm",
                "/usr/java",
                "/opt",
                "/opt/java",
                "/Library/Java/JavaVirtualMachines",
                "Library/Java/JavaVirtualMachines",
                ".jdks",
                ".gradle/jdks",
                ".sdkman/candidates/java",
                ".asdf/installs/java",
                ".local/share/mise/installs/java")) {
            File[] installed = user.resolve(parent).toFile().listFiles();
            for (File home : installed == null ? new File[0] : installed) {
                homes.add(home.toPath());
                homes.add(home.toPath().resolve("Contents/Home"));
            }
        }
        return homes;
    }

    private static int versionOf(Path home) {
        try {
            Matcher version = VERSION.matcher(Files.readString(home.resolve("release")));
            return version.find() ? Integer.parseInt(version.group(1)) : 0;
        } catch (IOException e) {
            return 0; // not a Java home
        }
    }
}
