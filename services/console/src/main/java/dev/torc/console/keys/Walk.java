package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.console.users.Commands.command;

import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Walks through the keys of all shards by SCAN, one shard after the other, for a limited time. Its position is
 * {@code SHARD-CURSOR}, for the next request to go on.
 */
final class Walk {
    private static final String START = "0-0";

    private final Commands commands;
    private final List<Node> primaries;
    private final byte[] pattern;
    private int shard;
    private String cursor;

    /** @param from a position of an earlier walk; anything else begins */
    Walk(Commands commands, byte[] pattern, String from) throws IOException {
        this.commands = commands;
        this.primaries = commands.primaries();
        this.pattern = pattern;
        String[] position = (from.matches("[0-9]{1,4}-[0-9]{1,20}") ? from : START).split("-", 2);
        this.shard = Integer.parseInt(position[0]);
        this.cursor = position[1];
    }

    boolean isDone() {
        return shard >= primaries.size();
    }

    String position() {
        return shard + "-" + cursor;
    }

    /** Returns the shard that the next keys come from. */
    Node node() {
        return primaries.get(shard);
    }

    /** Returns the keys among the next {@code count} that match; often none. */
    List<byte[]> next(int count) throws IOException {
        RespValue reply = checked(
                commands.at(node(), List.<byte[][]>of(command("SCAN", cursor, "MATCH", pattern, "COUNT", count)))
                        .getFirst());
        List<byte[]> keys = new ArrayList<>();
        for (RespValue key : reply.item(1).items()) {
            byte[] bytes = key.bytes();
            if (bytes != null) {
                keys.add(bytes);
            }
        }
        cursor = reply.item(0).text();
        if (cursor.equals("0")) {
            shard++;
        }
        return keys;
    }
}
