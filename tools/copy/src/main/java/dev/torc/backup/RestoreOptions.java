package dev.torc.backup;

import picocli.CommandLine.Option;

/** What a restore may do to its target. A picocli mixin. */
public final class RestoreOptions {
    @Option(names = "--replace", description = "allow a non-empty target, and overwrite matching keys")
    boolean replaces;

    @Option(names = "--accept-evictions", description = "succeed although the target evicts keys meanwhile")
    boolean acceptsEvictions;

    @Option(names = "--no-users", description = "do not restore users")
    boolean leavesUsers;

    @Option(names = "--no-settings", description = "do not restore cluster-wide settings")
    boolean leavesSettings;
}
