package dev.torc.acceptance.clients;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.torc.acceptance.Project;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The programs of {@code src/test/npm} with their packages. All tests share one installation. */
public final class NpmFolder {
    private static final Path SOURCES = Project.ROOT.resolve("tests/acceptance/src/test/npm");
    private static final Path FOLDER = Project.ROOT.resolve("tests/acceptance/target/npm");
    private static final Path INSTALLED = FOLDER.resolve("installed");

    private NpmFolder() {}

    /**
     * Returns the folder, and installs it first if a source is newer. Other JVMs of the same run wait for that. Skips
     * the test without npm or its registry.
     */
    public static synchronized Path installed() throws IOException, InterruptedException {
        Programs.require("npm", "npm");
        try (FileChannel file = FileChannel.open(Files.createDirectories(FOLDER).resolve("lock"), CREATE, WRITE);
                FileLock _ = file.lock();
                Stream<Path> files = Files.list(SOURCES)) {
            List<Path> sources = files.toList();
            long installedMs = INSTALLED.toFile().lastModified();
            if (Files.notExists(INSTALLED)
                    || sources.stream().anyMatch(source -> source.toFile().lastModified() > installedMs)) {
                install(sources);
            }
        }
        return FOLDER;
    }

    private static void install(List<Path> sources) throws IOException, InterruptedException {
        Files.deleteIfExists(INSTALLED);
        for (Path source : sources) {
            Files.copy(source, FOLDER.resolve(source.getFileName()), REPLACE_EXISTING);
        }
        Path log = FOLDER.resolve("npm.log");
        Process npm = new ProcessBuilder("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline")
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = npm.waitFor(200, TimeUnit.SECONDS);
        npm.destroyForcibly();
        Programs.require(ended && npm.exitValue() == 0, "npm could not fetch the packages: " + Files.readString(log));
        Files.createFile(INSTALLED);
    }
}
