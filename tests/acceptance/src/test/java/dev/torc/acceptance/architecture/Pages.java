package dev.torc.acceptance.architecture;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;

/** Finds Markdown files. */
final class Pages {
    private Pages() {}

    static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    /** Returns the Markdown files below a folder, without those that builds and tools have put there. */
    static List<Path> below(Path root) throws IOException {
        List<Path> pages = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String name = String.valueOf(root.relativize(folder).getFileName());
                boolean isOfTools = name.startsWith(".") || name.equals("target") || name.equals("node_modules");
                return isOfTools ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isPage(file)) {
                    pages.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return pages;
    }
}
