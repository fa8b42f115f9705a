package dev.torc.app.regions;

import dev.torc.app.cluster.TryPlan;
import dev.torc.nodes.Work;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The jars of a Kafka broker, about 100 MB. Torc does not ship them: Maven fetches them into the user's folder when
 * they are needed first.
 */
final class KafkaJars {
    static final String VERSION = "4.4.0";

    /** What Maven is to fetch: the broker, and an SLF4J provider so that its log can be read. */
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>dev.torc</groupId><artifactId>kafka</artifactId><version>1</version><packaging>pom</packaging>
              <dependencies>
                <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>VERSION</version></dependency>
                <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>1.7.36</version></dependency>
              </dependencies>
            </project>
            """;

    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";

    private final Path parent;
    private final Path folder;

    /** @param home of the user */
    KafkaJars(Path home) {
        this.parent = home.resolve(".torc");
        this.folder = parent.resolve("kafka-" + VERSION);
    }

    boolean areHere() {
        return Files.isDirectory(folder);
    }

    /** Returns the folder with the jars, once they are there. */
    Path folder() {
        return folder;
    }

    /** @throws IOException if Maven is missing or fails; the message says what helps */
    void fetch() throws IOException {
        Path scratch = Files.createTempDirectory(Files.createDirectories(parent), "kafka-");
        Path jars = scratch.resolve("jars");
        Path log = scratch.resolve("maven.log");
        Files.writeString(scratch.resolve("pom.xml"), POM.replace("VERSION", VERSION));
        ProcessBuilder maven = new ProcessBuilder(
                        maven(),
                        "-B",
                        "-ntp",
                        "-f",
                        scratch.resolve("pom.xml").toString(),
                        GOAL,
                        "-DoutputDirectory=" + jars)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        maven.environment().put("JAVA_HOME", System.getProperty("java.home"));
        int code;
        try {
            code = maven.start().waitFor();
        } catch (InterruptedException e) {
            throw Work.interrupted();
        } catch (IOException e) {
            throw new IOException(
                    "Downloading Kafka requires Maven. Install it, or start a broker and pass --kafka", e);
        }
        if (code != 0) {
            throw new IOException(
                    "Maven could not fetch Kafka, see " + log + ". To use an existing broker, pass --kafka HOST:PORT");
        }
        Files.move(jars, folder, StandardCopyOption.ATOMIC_MOVE);
        TryPlan.delete(scratch);
    }

    /** Returns the Maven wrapper that lies beside {@code torc}, or {@code mvn}, which may be on the PATH. */
    private static String maven() {
        String classPath = System.getProperty("java.class.path").split(File.pathSeparator, 2)[0];
        for (Path at = Path.of(classPath).toAbsolutePath(); at != null; at = at.getParent()) {
            Path wrapper = at.resolve("mvnw");
            if (Files.isExecutable(wrapper) && Files.exists(at.resolve("torc"))) {
                return wrapper.toString();
            }
        }
        return "mvn";
    }
}
