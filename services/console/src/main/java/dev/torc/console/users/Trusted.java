package dev.torc.console.users;

/** Who may use the console while the servers have no password. */
public enum Trusted {
    /** For a console behind a reverse proxy, whose visitors all seem to come from this machine. */
    NOBODY,
    THIS_MACHINE,
    NETWORK
}
