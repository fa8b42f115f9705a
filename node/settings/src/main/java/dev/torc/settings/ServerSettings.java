package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.unsupported;
import static dev.torc.settings.Spec.used;

/** Databases, log and shutdown. */
public final class ServerSettings extends SettingGroup {
    private static final String[] SHUTDOWN = {"default", "save", "nosave", "now", "force"};

    public final NumberSetting databases =
            number(used("databases", "Number of databases").asImmutable(), 16, 1, INT_MAX);
    public final ChoiceSetting logLevel =
            choice(used("loglevel", "Log level"), "notice", "debug", "verbose", "notice", "warning", "nothing");
    public final NumberSetting hz = count(
                    notNeeded("hz", "Background cycles per second, clamped to 1 to 500 and shown in INFO"), 10)
            .clampedTo(1, 500);

    public final BooleanSetting rehearsal = flag(
            own("rehearsal", "JIT warm-up: run synthetic requests while a new process is idle")
                    .asImmutable(),
            true);

    public final TextSetting redisVersion = text(
            own(
                            "redis-version",
                            "Redis version reported by INFO, HELLO and scripts, such as 7.2.4; empty: the newest"
                                    + " supported. It changes no behavior")
                    .asImmutable(),
            TextSetting.Rule.VERSION);

    public final ChoiceSetting shutdownOnSigint =
            add(new ChoiceSetting(used("shutdown-on-sigint", "Shutdown mode for SIGINT"), true, "default", SHUTDOWN));
    public final ChoiceSetting shutdownOnSigterm =
            add(new ChoiceSetting(used("shutdown-on-sigterm", "Shutdown mode for SIGTERM"), true, "default", SHUTDOWN));
    public final NumberSetting shutdownTimeout =
            count(used("shutdown-timeout", "Seconds to wait for lagging replicas at shutdown"), 10);
    public final TextSetting pidFile =
            text(used("pidfile", "PID file; empty: none").asImmutable());
    public final TextSetting logFile =
            text(used("logfile", "File to log to; empty: standard output").asImmutable(), "", TextSetting.Rule.ANY);

    public final ChoiceSetting supervised = choice(
            used("supervised", "Notify systemd when ready; upstart has no effect")
                    .asImmutable(),
            "no",
            "upstart",
            "systemd",
            "auto",
            "no");

    public final KeyspaceEventsSetting keyspaceEvents =
            add(new KeyspaceEventsSetting(used("notify-keyspace-events", "Keyspace event classes to publish")));

    public final NumberSetting busyReplyThreshold = longCount(
            used("busy-reply-threshold", "Milliseconds before other clients get BUSY during a script; 0: never")
                    .alsoNamed("lua-time-limit"),
            5000);

    ServerSettings() {
        super("Server");
        flag(notNeeded("dynamic-hz", "Scale hz with the number of clients"), true);
        flag(notNeeded("daemonize", "Run in the background").asImmutable(), false);
        flag(unsupported("syslog-enabled", "Log to syslog").asImmutable(), false);
        text(notNeeded("syslog-ident", "Syslog identity").asImmutable(), "redis", TextSetting.Rule.ANY);
        choice(
                notNeeded("syslog-facility", "Syslog facility").asImmutable(),
                "local0",
                "user",
                "local0",
                "local1",
                "local2",
                "local3",
                "local4",
                "local5",
                "local6",
                "local7");
        flag(notNeeded("crash-log-enabled", "Report crashes in the log"), true);
        flag(notNeeded("crash-memcheck-enabled", "Test memory after a crash"), true);
        flag(
                notNeeded("always-show-logo", "Show the logo even without a terminal")
                        .asImmutable(),
                false);
        flag(notNeeded("set-proc-title", "Change the process's title").asImmutable(), true);
        text(
                notNeeded("proc-title-template", "Process title template"),
                "{title} {listen-addr} {server-mode}",
                TextSetting.Rule.PROCESS_TITLE);
        text(notNeeded("ignore-warnings", "Startup warnings to suppress"), "", TextSetting.Rule.ANY);
        text(notNeeded("server_cpulist", "Cores for the server").asImmutable());
        text(notNeeded("bio_cpulist", "Cores for background work").asImmutable());
        text(notNeeded("aof_rewrite_cpulist", "Cores for rewriting the append-only file")
                .asImmutable());
        text(notNeeded("bgsave_cpulist", "Cores for saving snapshots").asImmutable());
        flag(
                unsupported("lua-enable-deprecated-api", "Enable deprecated Lua functions")
                        .asImmutable()
                        .asHidden(),
                false);
        flag(
                notNeeded("use-exit-on-panic", "Exit behavior in Redis's own tests")
                        .asHidden(),
                false);
        count(
                notNeeded("watchdog-period", "Milliseconds after which a stuck Redis logs its stack")
                        .asHidden(),
                0);
    }
}
