package dev.torc.acceptance.differential;

import dev.torc.peers.Programs;
import java.util.Objects;

/** A server whose replies are right by definition. */
enum Oracle {
    /** Redis 8.8, which decides wherever it has a command or an option. */
    REDIS("TORC_NEWER_REDIS"),

    /** Valkey 9.1, for what only it has. */
    VALKEY("TORC_VALKEY");

    /** The environment variable that holds the program's path. */
    private final String variable;

    Oracle(String variable) {
        this.variable = variable;
    }

    /** Starts the server. Skips the test without its program, see {@link Programs#require}. */
    ProcessServer start() {
        String program = System.getenv(variable);
        Programs.require(program != null, variable + " names no server");
        return ProcessServer.start(name(), Servers.ROOT, Objects.requireNonNull(program));
    }
}
