package dev.torc.proxy.client;

import dev.torc.commands.call.spec.RedisVersion;
import dev.torc.proxy.topology.Shard;

/** Writes the reply to INFO, which describes the proxy, not its nodes. */
final class InfoText {
    private final ClientLoop loop;

    InfoText(ClientLoop loop) {
        this.loop = loop;
    }

    String text(CommandWords words) {
        StringBuilder text = new StringBuilder();
        if (wants(words, "server")) {
            text.append("# Server\r\nredis_version:").append(RedisVersion.TEXT);
            text.append("\r\nredis_mode:standalone\r\ntorc_role:proxy\r\ntorc_version:")
                    .append(loop.proxy().version());
            text.append("\r\nprocess_id:").append(ProcessHandle.current().pid());
            text.append("\r\nuptime_in_seconds:")
                    .append(loop.proxy().uptimeSeconds())
                    .append("\r\n\r\n");
        }
        if (wants(words, "clients")) {
            text.append("# Clients\r\nconnected_clients:").append(loop.proxy().clients());
            text.append("\r\nblocked_clients:").append(loop.proxy().blockedClients());
            text.append("\r\nmaxclients:").append(loop.settings().clientsMax()).append("\r\n\r\n");
        }
        if (wants(words, "replication")) {
            text.append("# Replication\r\nrole:master\r\nconnected_slaves:0\r\n\r\n");
        }
        if (wants(words, "cluster")) {
            text.append("# Cluster\r\ncluster_enabled:0\r\n\r\n");
        }
        if (wants(words, "proxy")) {
            text.append("# Proxy\r\nshards:")
                    .append(loop.placement().shards().size())
                    .append("\r\nhot_replies:")
                    .append(loop.proxy().hotReplies())
                    .append("\r\n");
            int number = 0;
            for (Shard shard : loop.placement().shards()) {
                text.append("shard").append(number++).append(":primary=").append(shard.primary());
                text.append(",replicas=").append(shard.replicas().size()).append("\r\n");
            }
        }
        return text.toString();
    }

    private static boolean wants(CommandWords words, String section) {
        boolean all = words.count() == 1;
        for (int i = 1; i < words.count(); i++) {
            all |= words.is(i, section) || words.is(i, "all") || words.is(i, "everything") || words.is(i, "default");
        }
        return all;
    }
}
