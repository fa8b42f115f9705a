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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Says which kinds of keys there are. It costs the same for any number of keys.
 *
 * <p>A small shard is read whole. In a larger one the big keys are counted one by one, and a random sample stands for
 * the others. A big key in the sample would stand for many keys, and one outside would be missing.
 */
record Prefixes(Commands commands) {
    private static final int PIECE = 500;

    /** Big keys that a node is asked for. It knows at least so many, if it has them. */
    private static final int BIG_KEYS = 64;

    /** A drawn key with this part of the sample's memory is big, if it also has {@link #BIG_BYTES}. */
    private static final double BIG_SHARE = 0.25;

    private static final long BIG_BYTES = 64 << 10;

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
            found.addAll(wanted == size ? all(node, wanted) : estimate(node, size, wanted));
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("keys", keys);
        data.put("samples", found.size());
        data.put("estimated", found.stream().anyMatch(PrefixTree.Sample::isDrawn));
        data.put("groups", new PrefixTree(separator).of(found));
        return data;
    }

    private List<PrefixTree.Sample> estimate(Node node, long size, int wanted) throws IOException {
        Map<String, PrefixTree.Sample> big = new LinkedHashMap<>();
        measure(node, bigKeys(node)).forEach(one -> big.put(one.key(), one));
        long knownFrom = big.size() < BIG_KEYS
                ? 0
                : big.values().stream()
                        .mapToLong(PrefixTree.Sample::bytes)
                        .min()
                        .orElse(0);
        List<PrefixTree.Sample> drawn = sample(node, wanted);
        drawn.removeIf(one -> big.containsKey(one.key()));
        // The node may not have named a big key: it is Redis, or the user may not ask.
        double bigFrom = Math.max(
                Math.max(BIG_BYTES, knownFrom + 1),
                BIG_SHARE * drawn.stream().mapToLong(PrefixTree.Sample::bytes).sum());
        for (PrefixTree.Sample one : drawn) {
            if (one.bytes() >= bigFrom && drawn.size() > BIG_KEYS) {
                big.put(one.key(), new PrefixTree.Sample(one.key(), one.bytes(), one.ttlMillis(), 1, true));
            }
        }
        drawn.removeIf(one -> big.containsKey(one.key()));
        double weight = (double) Math.max(1, size - big.size()) / drawn.size();
        List<PrefixTree.Sample> found = new ArrayList<>(big.values());
        drawn.forEach(one -> found.add(new PrefixTree.Sample(one.key(), one.bytes(), one.ttlMillis(), weight, true)));
        return found;
    }

    private List<byte[]> bigKeys(Node node) throws IOException {
        RespValue reply = commands.ask(node, words("TORC", "BIGKEYS", "COUNT", BIG_KEYS));
        List<byte[]> keys = new ArrayList<>();
        for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
            RespValue db = entry.get("db");
            RespValue key = entry.get("key");
            if (db != null && db.integer() == 0 && key != null) {
                Optional.ofNullable(key.bytes()).ifPresent(keys::add);
            }
        }
        return keys;
    }

    /** Draws keys at random. A key that is drawn twice counts once. */
    private List<PrefixTree.Sample> sample(Node node, int wanted) throws IOException {
        List<PrefixTree.Sample> found = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int done = 0; done < wanted; done += PIECE) {
            List<byte[][]> draws = Collections.nCopies(Math.min(PIECE, wanted - done), words("RANDOMKEY"));
            List<byte[]> keys = new ArrayList<>();
            for (RespValue drawn : commands.at(node, draws)) {
                Optional.ofNullable(checked(drawn).bytes()).ifPresent(keys::add);
            }
            measure(node, keys).stream().filter(one -> names.add(one.key())).forEach(found::add);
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
                found.add(new PrefixTree.Sample(name, bytes.integer(), ttl.integer(), 1, false));
            }
        }
        return found;
    }
}
