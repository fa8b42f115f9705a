package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.nodes.KeyScan;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
            sizes.add(commands.runAt(node, words("DBSIZE")).integer());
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
            List<byte[][]> draws = Collections.nCopies(Math.min(PIECE, wanted - done), words("RANDOMKEY"));
            List<byte[]> keys = new ArrayList<>();
            for (RespValue drawn : commands.at(node, draws)) {
                Optional.ofNullable(checked(drawn).bytes()).ifPresent(keys::add);
            }
            found.addAll(measure(node, keys));
        }
        return found;
    }

    /** Reads each key of a small shard once. Random draws would miss a third of them. */
    private List<PrefixTree.Sample> all(Node node, int size) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        KeyScan scan = new KeyScan(List.of(node), null, commands::runAt);
        while (!scan.isDone() && found.size() < size) {
            found.addAll(measure(node, scan.next(PIECE)));
        }
        return found;
    }

    private List<PrefixTree.Sample> measure(Node node, List<byte[]> keys) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        List<byte[][]> questions = new ArrayList<>();
        for (byte[] key : keys) {
            questions.add(words("PTTL", key));
            questions.add(words("MEMORY", "USAGE", key));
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
