package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.console.users.Commands.command;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Says which kinds of keys there are, from a random sample of each shard. It costs the same for any number of keys. */
final class Prefixes {
    private static final int PIECE = 500;

    private final Commands commands;

    Prefixes(Commands commands) {
        this.commands = commands;
    }

    Map<String, Object> look(int samples, char separator) throws IOException {
        List<Node> primaries = commands.primaries();
        List<Long> sizes = new ArrayList<>();
        for (Node node : primaries) {
            sizes.add(checked(commands.at(node, List.<byte[][]>of(command("DBSIZE")))
                            .getFirst())
                    .integer());
        }
        long keys = sizes.stream().mapToLong(Long::longValue).sum();
        List<PrefixTree.Sample> found = new ArrayList<>();
        for (int i = 0; i < primaries.size(); i++) {
            long size = sizes.get(i);
            int wanted = (int) Math.min(size, Math.ceilDiv(samples * size, Math.max(1, keys)));
            Node node = primaries.get(i);
            List<PrefixTree.Sample> here = wanted == size ? all(node, wanted) : sample(node, wanted);
            double weight = here.isEmpty() ? 0 : (double) size / here.size();
            here.forEach(one -> found.add(new PrefixTree.Sample(one.key(), one.bytes(), one.ttlMillis(), weight)));
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("keys", keys);
        data.put("samples", found.size());
        data.put("groups", new PrefixTree(separator).of(found));
        return data;
    }

    private List<PrefixTree.Sample> sample(Node node, int wanted) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        for (int done = 0; done < wanted; done += PIECE) {
            List<byte[][]> draws = Collections.nCopies(Math.min(PIECE, wanted - done), command("RANDOMKEY"));
            found.addAll(measure(node, commands.at(node, draws)));
        }
        return found;
    }

    /** Reads each key of a small shard once. Random draws would miss a third of them. */
    private List<PrefixTree.Sample> all(Node node, int size) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        String cursor = "0";
        do {
            RespValue reply = checked(commands.at(node, List.<byte[][]>of(command("SCAN", cursor, "COUNT", PIECE)))
                    .getFirst());
            cursor = reply.item(0).text();
            found.addAll(measure(node, reply.item(1).items()));
        } while (!cursor.equals("0") && found.size() < size);
        return found;
    }

    private List<PrefixTree.Sample> measure(Node node, List<RespValue> names) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        List<byte[]> keys = new ArrayList<>();
        List<byte[][]> questions = new ArrayList<>();
        for (RespValue drawn : names) {
            byte[] key = checked(drawn).bytes();
            if (key != null) {
                keys.add(key);
                questions.add(command("PTTL", key));
                questions.add(command("MEMORY", "USAGE", key));
            }
        }
        List<RespValue> answers = keys.isEmpty() ? List.of() : commands.at(node, questions);
        for (int i = 0; i < keys.size(); i++) {
            RespValue ttl = answers.get(2 * i);
            RespValue bytes = answers.get(2 * i + 1);
            String name = Bytes.text(keys.get(i));
            // without one of them the key has gone, or the user may not see it
            if (name != null && !ttl.isError() && !bytes.isError() && !bytes.isNull()) {
                found.add(new PrefixTree.Sample(name, bytes.integer(), ttl.integer(), 1));
            }
        }
        return found;
    }
}
