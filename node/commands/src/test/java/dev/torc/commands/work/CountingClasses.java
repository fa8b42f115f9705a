package dev.torc.commands.work;

import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import dev.torc.commands.work.counter.Steps;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies of Torc's classes and of the JDK's collections that report to {@link Steps}. Each jump backwards and each bulk
 * copy is counted. So no loop can hide, and the product needs no counters.
 */
final class CountingClasses {
    private static final ClassDesc STEPS = ClassDesc.of(Steps.class.getName());

    private CountingClasses() {}

    /** Writes the classes into a folder, and returns the options for a JVM that uses them. */
    static List<String> write(Path folder) throws IOException {
        Path jdk = folder.resolve("jdk");
        Path torc = folder.resolve("torc");
        Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        copy(base, "java/util", 1, jdk);
        copy(base, "java/util/concurrent", 1, jdk);
        try (InputStream steps = Objects.requireNonNull(Steps.class.getResourceAsStream("Steps.class"))) {
            save(jdk.resolve(Steps.class.getName().replace('.', '/') + ".class"), steps.readAllBytes());
        }
        String classPath = System.getProperty("java.class.path");
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            Path root = Path.of(entry);
            if (Files.isRegularFile(root)) {
                try (FileSystem jar = FileSystems.newFileSystem(root)) {
                    copy(jar.getPath("/"), "dev/torc", Integer.MAX_VALUE, torc);
                }
            } else if (!Files.exists(root.resolve("dev/torc/commands/work"))) {
                copy(root, "dev/torc", Integer.MAX_VALUE, torc);
            }
        }
        return List.of(
                "--patch-module=java.base=" + jdk,
                "--add-exports=java.base/" + Steps.class.getPackageName() + "=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1", // the second compiler removes loops and allocations, at a time of its choice
                "-cp",
                torc + File.pathSeparator + classPath);
    }

    private static void copy(Path root, String folder, int depth, Path to) throws IOException {
        if (!Files.isDirectory(root.resolve(folder))) {
            return;
        }
        try (Stream<Path> files = Files.walk(root.resolve(folder), depth)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                ClassModel model = ClassFile.of().parse(Files.readAllBytes(file));
                if (hasWork(model)) {
                    ClassTransform counting =
                            ClassTransform.transformingMethodBodies(CodeTransform.ofStateful(Counting::new));
                    save(
                            to.resolve(root.relativize(file).toString()),
                            ClassFile.of().transformClass(model, counting));
                }
            }
        }
    }

    private static boolean hasWork(ClassModel model) {
        Counting counting = new Counting();
        return model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(code -> code.elementStream())
                .anyMatch(element -> counting.workOf(element) != Work.NONE);
    }

    private static void save(Path file, byte[] bytes) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }

    private enum Work {
        NONE,
        ROUND,
        ARRAY_COPY,
        MEMORY_COPY
    }

    /** Adds the calls of {@link Steps} to one method. */
    private static final class Counting implements CodeTransform {
        private final Set<Label> passed = new HashSet<>();

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            switch (workOf(element)) {
                case NONE -> {}
                case ROUND -> code.invokestatic(STEPS, "round", MethodTypeDesc.of(CD_void));
                case ARRAY_COPY -> code.dup().invokestatic(STEPS, "copiedElements", MethodTypeDesc.of(CD_void, CD_int));
                case MEMORY_COPY -> code.dup2().invokestatic(STEPS, "copiedBytes", MethodTypeDesc.of(CD_void, CD_long));
            }
            code.with(element);
        }

        /** Must see a method's elements in their order. The length of a copy is its last argument. */
        Work workOf(CodeElement element) {
            if (element instanceof LabelTarget target) {
                passed.add(target.label());
            } else if (element instanceof BranchInstruction jump && passed.contains(jump.target())) {
                return Work.ROUND;
            } else if (element instanceof InvokeInstruction call) {
                if (call.name().equalsString("arraycopy")) {
                    return Work.ARRAY_COPY;
                }
                if (call.owner().name().equalsString("java/lang/foreign/MemorySegment")
                        && call.name().equalsString("copy")) {
                    return call.typeSymbol().parameterList().getLast().equals(CD_long)
                            ? Work.MEMORY_COPY
                            : Work.ARRAY_COPY;
                }
            }
            return Work.NONE;
        }
    }
}
