package dev.torc.packaging;

import dev.torc.peers.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The files that {@code ./torc package} writes. All tests share one run, because it takes about a minute. */
final class Packages {
    static final String LAUNCHER = Commands.ROOT.resolve("torc").toString();

    private static List<String> printed = List.of();

    private Packages() {}

    static Path image() throws Exception {
        return file("-image.tar");
    }

    static Path deb() throws Exception {
        return file(".deb");
    }

    static void requireJars() {
        Programs.require(
                Files.isDirectory(Commands.ROOT.resolve("app/target/runtime/lib")), "./torc has built no jars");
    }

    private static synchronized Path file(String ending) throws Exception {
        Programs.require("dpkg-deb", "dpkg");
        Programs.require(System.getProperty("user.name").equals("root"), "only root can install packages and images");
        requireJars();
        if (printed.isEmpty()) {
            printed = Commands.run(Map.of("TORC_NO_BUILD", "1"), List.of(LAUNCHER, "package", "--deb", "--image"))
                    .lines()
                    .toList();
        }
        return printed.stream()
                .filter(line -> line.endsWith(ending))
                .map(Path::of)
                .findFirst()
                .orElseThrow();
    }
}
