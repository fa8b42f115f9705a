package dev.torc.commands.feature.memcached;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.commands.feature.memcached.MemcachedState.Counter;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.commands.feature.stats.LoopTraffic;
import dev.torc.settings.NetworkSettings;
import dev.torc.store.PartitionStats;
import java.util.Locale;

/**
 * The replies to "stats", with memcached's names for monitoring tools. Values without a counterpart in Torc are left
 * out.
 */
public final class Statistics {
    /** The version of memcached whose protocol Torc speaks. */
    public static final String VERSION = "1.6.18";

    private final StringBuilder out = new StringBuilder();

    private Statistics() {}

    /** @param what the word behind "stats"; empty if there is none */
    public static String of(ServerState server, String what) {
        Statistics text = new Statistics();
        switch (what) {
            case "" -> text.general(server);
            case "settings" -> text.settings(server);
            case "items" -> text.items(server);
            case "slabs" ->
                text.stat("active_slabs", 0)
                        .stat("total_malloced", server.keyspace().memory().usedBytesNow());
            case "sizes" -> text.stat("sizes_status", "disabled");
            case "reset" -> {
                MemcachedState.of(server).resetCounters();
                return "RESET\r\n";
            }
            default -> {
                return "ERROR\r\n";
            }
        }
        return text.out.append("END\r\n").toString();
    }

    private Statistics stat(String name, Object value) {
        out.append("STAT ").append(name).append(' ').append(value).append("\r\n");
        return this;
    }

    private void general(ServerState server) {
        ServerProcess process = server.process();
        Totals totals = new Totals(server);
        MemcachedState state = MemcachedState.of(server);
        stat("pid", process.pid())
                .stat("uptime", (server.wallMs() - process.startedMs()) / 1000)
                .stat("time", server.wallMs() / 1000)
                .stat("version", VERSION)
                .stat("torc_version", process.version())
                .stat("pointer_size", 64)
                .stat("rusage_user", seconds(process.userCpuMicros()))
                .stat("rusage_system", seconds(process.systemCpuMicros()))
                .stat("max_connections", server.settings().network.maxClients.longValue())
                .stat("curr_connections", server.clients().count())
                .stat("total_connections", server.clients().accepted())
                .stat("rejected_connections", server.clients().refused())
                .stat("cmd_get", state.get(Counter.GET_HITS) + state.get(Counter.GET_MISSES))
                .stat("cmd_touch", state.get(Counter.TOUCH_HITS) + state.get(Counter.TOUCH_MISSES));
        for (Counter counter : Counter.values()) {
            stat(counter.name().toLowerCase(Locale.ROOT), state.get(counter));
        }
        stat("bytes_read", totals.traffic(LoopTraffic::inputBytes))
                .stat("bytes_written", totals.traffic(LoopTraffic::outputBytes))
                .stat("limit_maxbytes", server.keyspace().memory().maxmemory())
                .stat("accepting_conns", 1)
                .stat("listen_disabled_num", 0)
                .stat("threads", process.eventLoops())
                .stat("conn_yields", 0)
                .stat("bytes", server.keyspace().memory().usedBytesNow())
                .stat("curr_items", server.keyspace().size(MemcachedState.DATABASE))
                .stat("total_items", state.get(Counter.CMD_SET))
                .stat("evictions", totals.overPartitions(PartitionStats::evicted))
                .stat("reclaimed", totals.overPartitions(PartitionStats::expired));
    }

    private void items(ServerState server) {
        long entries = server.keyspace().size(MemcachedState.DATABASE);
        if (entries > 0) {
            stat("items:" + CacheDump.SLAB_CLASS + ":number", entries);
        }
    }

    private static String seconds(long micros) {
        return String.format(Locale.ROOT, "%d.%06d", micros / 1_000_000, micros % 1_000_000);
    }

    private void settings(ServerState server) {
        NetworkSettings network = server.settings().network;
        stat("maxbytes", server.keyspace().memory().maxmemory())
                .stat("maxconns", network.maxClients.longValue())
                .stat("tcpport", network.memcachedPort.longValue())
                .stat("udpport", 0)
                .stat("inter", String.join(",", network.bind.value()))
                .stat("evictions", server.keyspace().memory().evictionPolicy().evicts() ? "on" : "off")
                .stat("num_threads", server.process().eventLoops())
                .stat("cas_enabled", "yes")
                .stat("tcp_backlog", network.tcpBacklog.longValue())
                .stat("auth_enabled_sasl", "no")
                .stat("auth_enabled_ascii", server.requiresPassword() ? "yes" : "no")
                .stat("item_size_max", network.memcachedItemSize.longValue())
                .stat("flush_enabled", "yes")
                .stat("idle_timeout", network.timeout.longValue());
    }
}
