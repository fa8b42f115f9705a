package dev.torc.shop;

import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.nio.charset.StandardCharsets;

/** Does what an operator does with {@code torc shield PATTERN}. */
final class ShieldRules {
    private static final ProtocolKeyword SHIELD = () -> "SHIELD".getBytes(StandardCharsets.US_ASCII);

    private ShieldRules() {}

    /** Sends the rule to a primary. It then holds on all nodes of the cluster. */
    static void add(String uri, String pattern) {
        try (RedisClusterClient client = RedisClusterClient.create(uri)) {
            CommandArgs<String, String> words =
                    new CommandArgs<>(StringCodec.UTF8).add("ADD").add(pattern);
            client.connect()
                    .sync()
                    .upstream()
                    .commands(0)
                    .dispatch(SHIELD, new StatusOutput<>(StringCodec.UTF8), words);
        }
    }
}
