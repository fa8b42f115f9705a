package dev.torc.acceptance.clients;

import dev.torc.peers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The programs of {@code src/test/npm} with their packages. */
public final class NpmFolder {
    private NpmFolder() {}

    /** Installs them in an empty folder. Skips the test without npm or its registry. */
    public static void install(Path folder) throws IOException, InterruptedException {
        Programs.require("npm", "npm");
        try (Stream<Path> files = Files.list(Path.of("src/test/npm"))) {
            for (Path file : files.toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        Path log = folder.resolve("npm.log");
        Process npm = new ProcessBuilder("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        boolean ended = npm.waitFor(200, TimeUnit.SECONDS);
        npm.destroyForcibly();
        Programs.require(ended && npm.exitValue() == 0, "npm could not fetch the packages: " + Files.readString(log));
    }
}
