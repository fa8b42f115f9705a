package dev.torc.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/** The server in {@code torc-test-server}. Its jars are resources there, so their classes stay off the class path. */
final class BundledServer {
    private static final String DIRECTORY = "META-INF/torc-server/";
    private static final String MAIN_JAR = "torc.jar";

    private static @Nullable Path unpacked;

    private BundledServer() {}

    /** Unpacks the server once per JVM, and returns its main jar. Returns null without that artifact. */
    static synchronized @Nullable Path jar() {
        URL resource = BundledServer.class.getClassLoader().getResource(DIRECTORY + MAIN_JAR);
        if (unpacked == null && resource != null) {
            try {
                unpacked = unpack((JarURLConnection) resource.openConnection());
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot unpack the Torc server to the temporary directory", e);
            }
        }
        return unpacked;
    }

    private static Path unpack(JarURLConnection artifact) throws IOException {
        Path directory = Files.createTempDirectory("torc-server");
        directory.toFile().deleteOnExit();
        Files.createDirectory(directory.resolve("lib")).toFile().deleteOnExit();
        artifact.setUseCaches(false);
        try (JarFile jars = artifact.getJarFile()) {
            for (JarEntry entry : Collections.list(jars.entries())) {
                if (entry.getName().matches(DIRECTORY + "(lib/)?[^/]+\\.jar")) {
                    Path file = directory.resolve(entry.getName().substring(DIRECTORY.length()));
                    file.toFile().deleteOnExit();
                    Files.copy(jars.getInputStream(entry), file);
                }
            }
        }
        return directory.resolve(MAIN_JAR);
    }
}
