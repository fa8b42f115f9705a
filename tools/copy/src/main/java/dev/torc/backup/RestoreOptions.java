package dev.torc.backup;

import picocli.CommandLine.Option;

/** What a restore may do to its target. A picocli mixin. */
public final class RestoreOptions {
    @Option(names = "--replace", description = "into a target that has keys: those of the backup are overwritten")
    boolean replaces;

    @Option(names = "--no-users", description = "do not create the backup's users that the target lacks")
    boolean leavesUsers;
}
