package dev.torc.acceptance.sharing;

import dev.torc.acceptance.sharing.probe.Probe;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Copies of a server's classes, and of the JDK's collections, atomics and locks, that report to {@link Probe}. */
final class ProbedClasses {
    /**
     * Adders spread over cache lines as soon as threads meet in them, so they are left out. So is the map that the
     * {@link Recorder} asks at each access.
     */
    private static final Pattern JDK = Pattern.compile(
            "java/util/(concurrent/(atomic/|locks/)?)?(?!Striped64|LongAdder|IdentityHashMap)[\\w$]+\\.class");

    /** Calls of {@code Memory} are probed where they are made. A server does not run the other classes left out. */
    private static final Pattern TORC = Pattern.compile(
            "dev/torc/(?!memory/Memory\\.|(acceptance|peers|client|proxy|sql|relay|follow|console|app)/).*\\.class");

    private static final ClassFile UNVERIFIED = ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS);

    private ProbedClasses() {}

    /** Writes the classes into a folder, and returns the options for a JVM that uses them. */
    static List<String> write(Path folder) throws IOException {
        Path jdk = folder.resolve("jdk");
        Path torc = folder.resolve("torc");
        copy(FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base"), "java/util", JDK, jdk);
        try (InputStream probe = Objects.requireNonNull(Probe.class.getResourceAsStream("Probe.class"))) {
            save(jdk.resolve(Probe.class.getName().replace('.', '/') + ".class"), probe.readAllBytes());
        }
        String classPath = System.getProperty("java.class.path");
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path root = Path.of(entry);
            if (Files.isRegularFile(root)) {
                try (FileSystem jar = FileSystems.newFileSystem(root)) {
                    copy(jar.getPath("/"), "dev/torc", TORC, torc);
                }
            } else {
                copy(root, "dev/torc", TORC, torc);
            }
        }
        return List.of(
                "--patch-module=java.base=" + jdk,
                "--add-exports=java.base/" + Probe.class.getPackageName() + "=ALL-UNNAMED",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // constructors report fields of objects that are not yet complete
                "-XX:-DontCompileHugeMethods",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                torc + File.pathSeparator + classPath);
    }

    private static void copy(Path root, String folder, Pattern names, Path to) throws IOException {
        if (!Files.isDirectory(root.resolve(folder))) {
            return;
        }
        try (Stream<Path> files = Files.walk(root.resolve(folder))) {
            for (Path file : files.toList()) {
                String name = root.relativize(file).toString();
                if (names.matcher(name).matches()) {
                    save(to.resolve(name), probed(UNVERIFIED.parse(Files.readAllBytes(file))));
                }
            }
        }
    }

    private static byte[] probed(ClassModel model) {
        return UNVERIFIED.transformClass(model, (type, element) -> {
            if (element instanceof MethodModel method && !method.methodName().equalsString("<clinit>")) {
                type.transformMethod(method, MethodTransform.transformingCode(new ProbedMethod(model, method)));
            } else {
                type.with(element);
            }
        });
    }

    private static void save(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
