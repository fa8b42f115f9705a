package dev.torc.acceptance.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.acceptance.Project;
import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Programs;
import dev.torc.store.FormatLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A version of Torc that tests can run. */
enum Build {
    /** The last commit with journals of version 1. It has only strings, and no replicas. */
    STRINGS("1c7cdb25", 0),
    FIRST("8c991291", FormatLevel.FIRST),
    SECOND("10c41fa3", FormatLevel.STREAMS),
    THIRD("c732f7b4", FormatLevel.ANNOUNCED),
    TODAY("level-" + FormatLevel.CURRENT, FormatLevel.CURRENT);

    private static final Path GOLDEN = Project.ROOT.resolve("tests/acceptance/src/test/resources/releases");

    final int level;
    private final String commit;

    Build(String commit, int level) {
        this.commit = commit;
        this.level = level;
    }

    /**
     * Skips the calling test in a tree without the releases' commits. Nothing can be installed for that, also in CI.
     */
    static void assumeHistory() throws IOException, InterruptedException {
        String lack = "the releases are built from git's history, and ";
        assumeTrue(Files.exists(Project.ROOT.resolve(".git")), lack + "this tree is no clone");
        Programs.require("git", "git");
        for (Build release : List.of(FIRST, SECOND, THIRD)) {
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
    Path golden() {
        return GOLDEN.resolve(commit);
    }

    /** Returns the command that runs this version. The first call for a commit builds it, in about half a minute. */
    List<String> command() throws IOException, InterruptedException {
        if (this == TODAY) {
            return TestedTorc.command(List.of("-Xmx128m"));
        }
        Process build = new ProcessBuilder(
                        Project.ROOT.resolve("scripts/build-commit").toString(), "--untrained", commit)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String launcher = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        assertThat(build.waitFor())
                .as("exit code of scripts/build-commit %s", commit)
                .isZero();
        return List.of(launcher);
    }
}
