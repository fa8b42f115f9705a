package dev.torc.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Programs;
import dev.torc.store.FormatLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A version of Torc that tests can run. */
public enum Build {
    /** The last commit with journals of version 1. It has only strings, and no replicas. */
    STRINGS("1c7cdb25", 0),
    FIRST("8c991291", 1),
    SECOND("10c41fa3", 2),
    THIRD("c732f7b4", 3),
    FOURTH("f665197d", 4),
    FIFTH("54cd8a84", 5),
    SIXTH("d086ca09", 6),
    TODAY("level-" + FormatLevel.CURRENT, FormatLevel.CURRENT);

    private static final Path GOLDEN = Project.ROOT.resolve("tests/acceptance/src/test/resources/releases");

    public final int level;
    private final String commit;

    Build(String commit, int level) {
        this.commit = commit;
        this.level = level;
    }

    /**
     * Skips the calling test in a tree without the releases' commits. Nothing can be installed for that, also in CI.
     */
    public static void assumeHistory() throws IOException, InterruptedException {
        String lack = "the releases are built from git's history, and ";
        assumeTrue(Files.exists(Project.ROOT.resolve(".git")), lack + "this tree is no clone");
        Programs.require("git", "git");
        for (Build release : List.of(FIFTH, SIXTH)) {
            Process git = new ProcessBuilder("git", "cat-file", "-e", release.commit + "^{commit}")
                    .directory(Project.ROOT.toFile())
                    .redirectErrorStream(true)
                    .start();
            String refusal = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            assumeTrue(
                    git.waitFor() == 0,
                    lack + "a shallow clone needs 'git fetch --unshallow' for it. Git says: " + refusal);
        }
        Programs.require("flock", "util-linux");
    }

    /** Returns the folder of the files that this version has written. */
    public Path golden() {
        return GOLDEN.resolve(commit);
    }

    /** Returns the command that runs this version. The first call for a release builds it, in about a minute. */
    public ProcessBuilder command(List<String> jvmFlags) throws IOException {
        if (this == TODAY && !Boolean.getBoolean("torc.built")) {
            return new ProcessBuilder(
                    TestedTorc.command(Stream.concat(Stream.of("-Xmx96m", "-Xss512k"), jvmFlags.stream())
                            .toList()));
        }
        ProcessBuilder command =
                new ProcessBuilder(this == TODAY ? Project.ROOT.resolve("torc").toString() : build());
        String compiler = this == TODAY ? "" : "-XX:TieredStopAtLevel=1 "; // a release lives for seconds
        command.environment().put("TORC_NO_BUILD", "1");
        command.environment().put("TORC_JAVA_OPTS", compiler + String.join(" ", jvmFlags));
        return command;
    }

    /** Returns the release's launcher. */
    private String build() throws IOException {
        Process build = new ProcessBuilder(
                        Project.ROOT.resolve("scripts/build-commit").toString(), "--untrained", commit)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String launcher = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(build.onExit().join().exitValue())
                .as("exit code of scripts/build-commit %s", commit)
                .isZero();
        return launcher;
    }
}
