import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Writes the container image from the folders that scripts/package.sh has prepared. */
final class WriteImage {
    /** The chart's user and group. Kubernetes can check only of a number that it is not root. */
    private static final String USER = "10001:10001";

    /** The time of all files. It must be the one that the start-up cache saw, see scripts/package.sh. */
    private static final Instant TIME = Instant.parse("2026-01-01T00:00:00Z");

    private static final AbsoluteUnixPath HOME = AbsoluteUnixPath.get("/opt/torc");
    private static final AbsoluteUnixPath DATA = AbsoluteUnixPath.get("/var/lib/torc");

    /** @param arguments the prepared folder, the base image, the image's name, Torc's version, the file to write */
    public static void main(String[] arguments) throws Exception {
        try {
            TarImage file = TarImage.at(Path.of(arguments[4])).named(arguments[2]);
            write(Path.of(arguments[0]), arguments[1], arguments[3], file);
        } catch (InvalidImageReferenceException | RegistryException | ExecutionException | IOException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private static void write(Path stage, String base, String version, TarImage file) throws Exception {
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        Jib.from(base)
                .setPlatforms(Set.of(new Platform(architecture, "linux")))
                .setFileEntriesLayers(layers(stage))
                .addEnvironmentVariable("PATH", HOME + ":" + HOME + "/runtime/java/bin:/usr/bin:/bin")
                .addEnvironmentVariable("JAVA_HOME", HOME + "/runtime/java")
                .addEnvironmentVariable("LANG", "C.UTF-8")
                .setUser(USER)
                .setWorkingDirectory(DATA)
                .addVolume(DATA)
                .addExposedPort(Port.tcp(6379))
                .setEntrypoint("torc")
                .setProgramArguments("server")
                .addLabel("org.opencontainers.image.title", "Torc")
                .addLabel("org.opencontainers.image.version", version)
                .setCreationTime(Instant.now())
                .containerize(Containerizer.to(file)
                        .setBaseImageLayersCache(stage.resolve("cache"))
                        .setApplicationLayersCache(stage.resolve("cache")));
    }

    /** Splits the files by how often they change, so that an upgrade pulls only the last layer. */
    private static List<FileEntriesLayer> layers(Path stage) throws IOException {
        Path bundle = stage.resolve("bundle");
        Predicate<Path> isJava = file -> file.startsWith("runtime/java");
        Predicate<Path> isLibrary = file -> file.toString().matches("runtime/lib/(?!torc-).*");
        return List.of(
                layer("system", stage.resolve("system"), AbsoluteUnixPath.get("/"), _ -> true)
                        .addEntry(stage, AbsoluteUnixPath.get("/tmp"), FilePermissions.fromOctalString("777"), TIME)
                        .addEntry(stage, DATA, FilePermissions.fromOctalString("750"), TIME, USER)
                        .build(),
                layer("java", bundle, HOME, isJava).build(),
                layer("libraries", bundle, HOME, isLibrary).build(),
                layer("torc", bundle, HOME, isJava.or(isLibrary).negate()).build());
    }

    private static FileEntriesLayer.Builder layer(String name, Path from, AbsoluteUnixPath to, Predicate<Path> belongs)
            throws IOException {
        FileEntriesLayer.Builder layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> files = Files.walk(from)) {
            files.filter(Files::isRegularFile).map(from::relativize).filter(belongs).forEach(file -> {
                String mode = Files.isExecutable(from.resolve(file)) ? "755" : "644";
                layer.addEntry(from.resolve(file), to.resolve(file), FilePermissions.fromOctalString(mode), TIME);
            });
        }
        return layer;
    }
}
