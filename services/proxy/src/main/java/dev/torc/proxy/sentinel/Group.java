package dev.torc.proxy.sentinel;

import dev.torc.commands.call.spec.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * What Sentinel clients are told. Every address is a proxy's.
 *
 * @param self the Sentinel that answers
 * @param sentinels the others
 * @param downAfterMs the cluster's node timeout
 */
record Group(
        String name, Address master, List<Address> replicas, Address self, List<Address> sentinels, long downAfterMs) {
    /** Sentinel's default. Some clients wait this long for a failover. */
    private static final int FAILOVER_TIMEOUT_MS = 180_000;

    /** @param downSinceMs since when the managers get no answer from the machine's node, in Unix time; 0 if they do */
    record Address(String host, int port, long downSinceMs) {
        boolean isDown() {
            return downSinceMs != 0;
        }

        String flags(String role) {
            return isDown() ? "s_down," + role + ",disconnected" : role;
        }

        boolean isAt(Address other) {
            return host.equals(other.host) && port == other.port;
        }

        /** Returns a stable ID in the form of Redis's, on which all proxies agree. */
        String id() {
            return "0".repeat(8)
                    + UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8))
                            .toString()
                            .replace("-", "");
        }

        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /** Reports Sentinel's events by channel and text. node-redis notices a failover only by {@code +slave}. */
    void changesSince(Group before, BiConsumer<String, String> events) {
        boolean hasSwitched = !master.isAt(before.master);
        if (hasSwitched) {
            events.accept(
                    "+switch-master",
                    "%s %s %s %s %s".formatted(name, before.master.host, before.master.port, master.host, master.port));
        }
        for (Address replica : replicas) {
            String text = "slave %s %s %s @ %s %s %s"
                    .formatted(replica, replica.host, replica.port, name, master.host, master.port);
            Address known =
                    before.replicas.stream().filter(replica::isAt).findAny().orElse(null);
            if (hasSwitched || known == null) {
                events.accept("+slave", text);
            }
            if (replica.isDown() != (known != null && known.isDown())) {
                events.accept(replica.isDown() ? "+sdown" : "-sdown", text);
            }
        }
    }

    int quorum() {
        return (sentinels.size() + 1) / 2 + 1;
    }

    /** The master is never down: it is either about to be replaced, or busy with a script that its clients wait for. */
    Map<String, Object> describeMaster(long nowMs) {
        Map<String, Object> fields = describe(name, new Address(master.host, master.port, 0), "master", nowMs);
        fields.put("config-epoch", 0);
        fields.put("num-slaves", replicas.size());
        fields.put("num-other-sentinels", sentinels.size());
        fields.put("quorum", quorum());
        fields.put("failover-timeout", FAILOVER_TIMEOUT_MS);
        fields.put("parallel-syncs", 1);
        return fields;
    }

    Map<String, Object> describeReplica(Address replica, long nowMs) {
        Map<String, Object> fields = describe(replica.toString(), replica, "slave", nowMs);
        fields.put("master-link-down-time", 0);
        fields.put("master-link-status", replica.isDown() ? "err" : "ok");
        fields.put("master-host", master.host);
        fields.put("master-port", master.port);
        fields.put("slave-priority", 100);
        fields.put("slave-repl-offset", 0);
        fields.put("replica-announced", 1);
        return fields;
    }

    Map<String, Object> describeSentinel(Address sentinel, long nowMs) {
        Map<String, Object> fields = describe(sentinel.id(), sentinel, "sentinel", nowMs);
        fields.put("last-hello-message", fields.get("last-ping-reply"));
        fields.put("voted-leader", "?");
        fields.put("voted-leader-epoch", 0);
        return fields;
    }

    /** The managers do the watching, so the timers are 0 for a machine that answers them. */
    private Map<String, Object> describe(String shown, Address address, String role, long nowMs) {
        long downMs = address.isDown() ? Math.max(0, nowMs - address.downSinceMs) : 0;
        long silentMs = address.isDown() ? downMs + downAfterMs : 0;
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", shown);
        fields.put("ip", address.host);
        fields.put("port", address.port);
        fields.put("runid", address.id());
        fields.put("flags", address.flags(role));
        fields.put("link-pending-commands", 0);
        fields.put("link-refcount", 1);
        fields.put("last-ping-sent", silentMs);
        fields.put("last-ok-ping-reply", silentMs);
        fields.put("last-ping-reply", silentMs);
        if (address.isDown()) {
            fields.put("s-down-time", downMs);
        }
        fields.put("down-after-milliseconds", downAfterMs);
        if (!role.equals("sentinel")) {
            fields.put("info-refresh", silentMs);
            fields.put("role-reported", role);
            fields.put("role-reported-time", silentMs);
        }
        return fields;
    }

    String info(long uptimeSeconds, int clients) {
        return """
                # Server
                redis_version:%s
                redis_mode:sentinel
                run_id:%s
                tcp_port:%d
                uptime_in_seconds:%d

                # Clients
                connected_clients:%d

                # Sentinel
                sentinel_masters:1
                sentinel_tilt:0
                sentinel_tilt_since_seconds:-1
                sentinel_total_tilt:0
                sentinel_running_scripts:0
                sentinel_scripts_queue_length:0
                sentinel_simulate_failure_flags:0
                master0:name=%s,status=ok,address=%s,slaves=%d,sentinels=%d
                """.formatted(
                        RedisVersion.TEXT,
                        self.id(),
                        self.port,
                        uptimeSeconds,
                        clients,
                        name,
                        master,
                        replicas.size(),
                        sentinels.size() + 1)
                .replace("\n", "\r\n");
    }
}
