package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.unsupported;
import static dev.torc.settings.Spec.used;

/** Where the server listens, who may connect, and how much memory connections may take. */
public final class NetworkSettings extends SettingGroup {
    public final BindSetting bind = add(new BindSetting(
            used("bind", "Addresses to listen on; * and ::* mean all, and a leading minus makes one optional"),
            "*",
            "-::*"));
    public final NumberSetting port = port(used("port", "TCP port to listen on; 0: none"), 6379);
    public final NumberSetting tcpBacklog =
            count(used("tcp-backlog", "Length of the accept queue").asImmutable(), 511);
    public final TextSetting unixSocket =
            text(used("unixsocket", "Path of a Unix domain socket to listen on").asImmutable());
    public final NumberSetting unixSocketPermissions = add(new NumberSetting(
            used("unixsocketperm", "Unix socket permissions; 0: unchanged").asImmutable(),
            NumberSetting.Form.OCTAL,
            0,
            0,
            0777));
    public final TextSetting unixSocketGroup =
            text(own("unixsocketgroup", "Unix socket group, as in Valkey; empty: unchanged")
                    .asImmutable());
    public final BooleanSetting protectedMode =
            flag(used("protected-mode", "Refuse remote clients while there is no password"), true);
    public final NumberSetting maxClients =
            number(used("maxclients", "Maximum concurrent connections"), 10000, 1, (1L << 32) - 1);
    public final NumberSetting timeout = count(used("timeout", "Seconds until an idle client is closed; 0: never"), 0);
    public final NumberSetting tcpKeepalive =
            count(used("tcp-keepalive", "Seconds between probes of idle connections; 0: none"), 300);
    public final NumberSetting maxBulkLength =
            memory(used("proto-max-bulk-len", "Maximum argument size"), 512 * MB, MB, LONG_MAX);
    public final NumberSetting queryBufferLimit = memory(
            used("client-query-buffer-limit", "Maximum buffered input before a client is closed"), GB, MB, LONG_MAX);
    public final BufferLimitsSetting outputBufferLimits = add(new BufferLimitsSetting(
            used("client-output-buffer-limit", "Maximum buffered output before a client is closed, by class")));
    public final NumberSetting maxMemoryClients = add(new NumberSetting(
            used(
                    "maxmemory-clients",
                    "Total client memory before the largest clients are closed, in bytes or as a percentage"
                            + " of maxmemory; 0: no limit"),
            NumberSetting.Form.MEMORY_OR_PERCENT,
            0,
            -100,
            LONG_MAX));

    public final NumberSetting eventLoops = number(
            own("event-loops", "Threads that serve clients; 0: one per core").asImmutable(), 0, 0, 1024);
    public final ChoiceSetting transport = choice(
            own("transport", "Socket implementation; auto uses epoll where available")
                    .asImmutable(),
            "auto",
            "auto",
            "epoll",
            "netty");
    public final BooleanSetting coalescing = flag(
            own(
                            "request-coalescing",
                            "Let a busy epoll loop pause for microseconds to batch requests, trading latency for throughput")
                    .asImmutable(),
            true);
    public final NumberSetting networkMemory = memory(
            own(
                    "network-memory",
                    "Total memory for connection buffers, separate from maxmemory; beyond it clients are"
                            + " paused or closed"),
            512 * MB,
            16 * MB,
            LONG_MAX);
    public final TextSetting adminBind = text(
            own("admin-bind", "Listen address for the admin port").asImmutable(), "127.0.0.1", TextSetting.Rule.ANY);
    public final NumberSetting adminPort = port(
            own("admin-port", "Port for /metrics, /health/live and /health/ready over HTTP; 0: none")
                    .asImmutable(),
            0);

    public final NumberSetting memcachedPort = port(
            own("memcached-port", "TCP port for memcached clients; 0: none").asImmutable(), 0);
    public final NumberSetting memcachedTlsPort = port(
            own("memcached-tls-port", "TLS port for memcached clients; 0: none").asImmutable(), 0);
    public final TextSetting memcachedUnixSocket = text(
            own("memcached-unixsocket", "Unix socket for memcached clients").asImmutable());
    public final NumberSetting memcachedItemSize =
            memory(own("memcached-item-size-max", "Maximum memcached item size"), MB, 1024, GB);

    public final NumberSetting trackedKeysMax = longCount(
            used("tracking-table-max-keys", "Maximum keys tracked for CLIENT TRACKING; 0: no limit"), 1_000_000);

    NetworkSettings() {
        super("Network and clients");
        number(notNeeded("io-threads", "I/O threads: see event-loops").asImmutable(), 1, 1, 128);
        flag(notNeeded("io-threads-do-reads", "Whether I/O threads also read").asImmutable(), false);
        text(unsupported("bind-source-addr", "Local address of outgoing connections"));
        number(
                unsupported("socket-mark-id", "Firewall mark for listening sockets")
                        .asImmutable(),
                0,
                0,
                (1L << 32) - 1);
    }
}
