package dev.torc.answers;

import java.nio.charset.StandardCharsets;
import java.util.List;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.UnifiedJedis;

/** Sends commands for which Jedis has no method. */
final class Commands {
    private Commands() {}

    static Object send(UnifiedJedis torc, List<String> words) {
        CommandArguments command = new CommandArguments(() -> words.getFirst().getBytes(StandardCharsets.US_ASCII));
        return torc.executeCommand(command.addObjects(words.subList(1, words.size())));
    }
}
