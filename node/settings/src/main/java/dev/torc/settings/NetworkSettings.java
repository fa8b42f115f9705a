package dev.torc.settings;

import static dev.torc.settings.Spec.notNeeded;
import static dev.torc.settings.Spec.notYet;
import static dev.torc.settings.Spec.own;
import static dev.torc.settings.Spec.used;

/** Where the server listens, who may connect, and how much memory connections may take. */
public final class NetworkSettings extends SettingGroup {
    public final BindSetting bind = add(new BindSetting(
            used("bind", "Addresses to listen on; * and ::* are all, a minus before one makes it optional"),
            "*",
            "-::*"));
    public final NumberSetting port = port(used("port", "TCP port to listen on; 0: none"), 6379);
    public final NumberSetting tcpBacklog = count(
            used("tcp-backlog", "Connections the system may hold before the server accepts them")
                    .asImmutable(),
            511);
    public final TextSetting unixSocket =
            text(used("unixsocket", "Path of a Unix domain socket to listen on").asImmutable());
    public final NumberSetting unixSocketPermissions = add(new NumberSetting(
            used("unixsocketperm", "File mode of that socket; 0 leaves it as created")
                    .asImmutable(),
            NumberSetting.Form.OCTAL,
            0,
            0,
            0777));
    public final TextSetting unixSocketGroup =
            text(own("unixsocketgroup", "Group of that socket, as in Valkey; empty leaves it as created")
                    .asImmutable());
    public final BooleanSetting protectedMode =
            flag(used("protected-mode", "Refuse remote clients while there is no password"), true);
    public final NumberSetting maxClients =
            number(used("maxclients", "Connections open at the same time"), 10000, 1, (1L << 32) - 1);
    public final NumberSetting timeout = count(used("timeout", "Seconds until an idle client is closed; 0: never"), 0);
    public final NumberSetting tcpKeepalive =
            count(used("tcp-keepalive", "Seconds between probes of idle connections; 0: none"), 300);
    public final NumberSetting maxBulkLength =
            memory(used("proto-max-bulk-len", "Longest single argument of a command"), 512 * MB, MB, LONG_MAX);
    public final NumberSetting queryBufferLimit = memory(
            used("client-query-buffer-limit", "Unread input of one client beyond which it is closed"),
            GB,
            MB,
            LONG_MAX);
    public final BufferLimitsSetting outputBufferLimits = add(new BufferLimitsSetting(
            used("client-output-buffer-limit", "Replies that may wait for one client before it is closed, by class")));
    public final NumberSetting maxMemoryClients = add(new NumberSetting(
            used(
                    "maxmemory-clients",
                    "Memory of all clients together before the largest are closed; a percentage is of maxmemory; 0: no"
                            + " limit"),
            NumberSetting.Form.MEMORY_OR_PERCENT,
            0,
            -100,
            LONG_MAX));

    public final NumberSetting eventLoops = number(
            own("event-loops", "Threads that serve clients; 0: one a core").asImmutable(), 0, 0, 1024);
    public final ChoiceSetting transport = choice(
            own("transport", "How sockets are driven; auto takes epoll where it runs")
                    .asImmutable(),
            "auto",
            "auto",
            "epoll",
            "netty");
    public final BooleanSetting coalescing = flag(
            own(
                            "request-coalescing",
                            "Whether a busy event loop (epoll's) pauses for some microseconds to let several requests come: more"
                                    + " requests a second, each a little later")
                    .asImmutable(),
            true);
    public final NumberSetting networkMemory = memory(
            own(
                    "network-memory",
                    "Memory of all connections' buffers together, apart from maxmemory; beyond it clients are made to wait or"
                            + " closed"),
            512 * MB,
            16 * MB,
            LONG_MAX);
    public final TextSetting adminBind = text(
            own("admin-bind", "Address of the admin port: metrics and health").asImmutable(),
            "127.0.0.1",
            TextSetting.Rule.ANY);
    public final NumberSetting adminPort = port(
            own("admin-port", "Port for /metrics, /health/live and /health/ready over HTTP; 0: none")
                    .asImmutable(),
            0);

    public final NumberSetting memcachedPort = port(
            own("memcached-port", "TCP port for clients of memcached's protocol; 0: none")
                    .asImmutable(),
            0);
    public final NumberSetting memcachedTlsPort = port(
            own("memcached-tls-port", "Port for clients of memcached's protocol with TLS; 0: none")
                    .asImmutable(),
            0);
    public final TextSetting memcachedUnixSocket =
            text(own("memcached-unixsocket", "Path of a Unix domain socket for clients of memcached's protocol")
                    .asImmutable());
    public final NumberSetting memcachedItemSize = memory(
            own("memcached-item-size-max", "Largest entry that clients of memcached's protocol may store"),
            MB,
            1024,
            GB);

    public final NumberSetting trackedKeysMax = longCount(
            used(
                    "tracking-table-max-keys",
                    "Keys that are remembered for clients that cache them (CLIENT TRACKING); 0: any number"),
            1_000_000);

    NetworkSettings() {
        super("Network and clients");
        number(
                notNeeded("io-threads", "Threads for input and output: see event-loops")
                        .asImmutable(),
                1,
                1,
                128);
        flag(notNeeded("io-threads-do-reads", "Whether those threads read too").asImmutable(), false);
        text(notYet("bind-source-addr", "Local address of outgoing connections"));
        number(
                notNeeded("socket-mark-id", "Mark of the listening sockets for packet filters")
                        .asImmutable(),
                0,
                0,
                (1L << 32) - 1);
    }
}
