package dev.torc.console.keys;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Problem;
import dev.torc.console.users.Commands;
import dev.torc.console.users.RightsProbe;
import dev.torc.nodes.KeyScan;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes all keys miss that match a pattern or have a tag, or first says how many that would be. */
record Invalidation(Commands commands, byte[] pattern, List<byte[]> tags) {
    /** After this time a preview estimates the rest. */
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final int PIECE = 1_000;
    private static final int EXAMPLES = 10;
    private static final int TAGS_MAX = 1_000;

    /** @throws Problem unless the request has one of prefix, match and tags */
    static Invalidation of(Commands commands, Map<String, @Nullable Object> request) throws Problem {
        byte[] prefix = bytes(request, "prefix");
        byte[] match = bytes(request, "match");
        List<byte[]> tags = KeysApi.tags(request);
        if (tags.size() > TAGS_MAX) {
            throw Problem.badRequest(tags.size() + " tags (expected: at most " + TAGS_MAX + " at a time)");
        }
        long given = Stream.of("prefix", "match", "tags")
                .filter(name -> request.get(name) != null)
                .count();
        if (given == 1 && prefix.length + match.length + tags.size() > 0) {
            return new Invalidation(commands, match.length > 0 ? match : Glob.startingWith(prefix), tags);
        }
        throw Problem.badRequest("the request (expected: one of {\"prefix\": \"user:\"}, {\"match\": \"user:*:cart\"}"
                + " and {\"tags\": [\"news\"]})");
    }

    private static byte[] bytes(Map<String, @Nullable Object> request, String name) throws Problem {
        return request.get(name) == null ? new byte[0] : Bytes.fromJson(request.get(name), name);
    }

    /** Invalidates at once by tag, and in the background by pattern. All shards take part. */
    Map<String, Object> run() throws IOException {
        Node node = commands.primaries().getFirst();
        if (tags.isEmpty()) {
            commands.runAt(node, words("INVALIDATE", "MATCH", pattern));
            return Map.of("invalidated", Bytes.toJson(pattern));
        }
        List<Object> words = new ArrayList<>(List.of("INVALIDATE", "TAG"));
        words.addAll(tags);
        // As the last of several tags, "regions" would also be the option that waits for other regions.
        for (int last = tags.size() - 1; last > 0 && "regions".equalsIgnoreCase(Bytes.text(tags.get(last))); last--) {
            commands.runAt(node, words("INVALIDATE", "TAG", words.removeLast()));
        }
        commands.runAt(node, words(words.toArray()));
        return Map.of("invalidated", tags.stream().map(Bytes::toJson).toList());
    }

    /**
     * Counts the keys of all databases, with a few examples. {@code exact} is false if there was no time to see all of
     * them, or the user may not.
     *
     * <p>SCAN returns keys in the order of their hashes, so those seen first are a fair sample of a shard.
     */
    Map<String, Object> preview() throws IOException {
        long deadline = System.nanoTime() + PATIENCE_NS;
        double estimated = 0;
        boolean isExact = true;
        List<Object> examples = new ArrayList<>();
        SortedSet<Integer> affected = new TreeSet<>();
        List<Database> databases = Database.all(commands);
        for (int i = 0; i < databases.size(); i++) {
            Database database = databases.get(i);
            Commands there = commands.in(database.number());
            long end = System.nanoTime() + Math.max(0, deadline - System.nanoTime()) / (databases.size() - i);
            KeyScan walk = new KeyScan(List.of(database.node()), pattern, there::runAt);
            long seen = 0;
            Count here = new Count();
            try {
                do {
                    countNext(there, walk, here, examples);
                    seen += PIECE;
                } while (!walk.isDone() && System.nanoTime() < end);
            } catch (Problem e) {
                if (e.status() != Problem.FORBIDDEN || database.number() == commands.database()) {
                    throw e;
                }
            }
            if (here.keys > 0) {
                affected.add(database.number());
            }
            boolean isComplete = walk.isDone();
            isExact &= isComplete && !here.hasDeniedKeys;
            estimated += isComplete
                    ? here.keys
                    : Math.max(here.keys, (double) here.keys * database.keys() / Math.max(1, seen));
        }
        Map<String, Object> preview = new LinkedHashMap<>();
        preview.put("keys", Math.round(estimated));
        preview.put("exact", isExact);
        preview.put("databases", List.copyOf(affected));
        preview.put("examples", examples);
        return preview;
    }

    private static final class Count {
        long keys;

        /** SCAN also lists other users' keys, whose tags the user may not read. */
        boolean hasDeniedKeys;
    }

    /** Counts the affected keys in a scan's next page, and fills up the examples with them. */
    private void countNext(Commands there, KeyScan walk, Count count, List<Object> examples) throws IOException {
        long held = there.allowance().held();
        int shown = examples.size();
        List<byte[]> matching = withTags(there, walk.node(), walk.next(PIECE), count);
        matching.stream().limit(EXAMPLES - shown).map(Bytes::toJson).forEach(examples::add);
        if (examples.size() == shown) { // nothing of this page is kept
            there.allowance().giveBack(there.allowance().held() - held);
        }
        count.keys += matching.size();
    }

    private List<byte[]> withTags(Commands there, Node node, List<byte[]> keys, Count count) throws IOException {
        if (tags.isEmpty() || keys.isEmpty()) {
            return keys;
        }
        List<byte[][]> questions = new ArrayList<>();
        for (byte[] key : keys) {
            List<Object> words = new ArrayList<>(List.of("TORC", "TAGS", key));
            words.addAll(tags);
            questions.add(words(words.toArray()));
        }
        List<RespValue> answers = there.at(node, questions);
        List<byte[]> tagged = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            if (RightsProbe.isAboutKey(answers.get(i))) {
                count.hasDeniedKeys = true;
            } else if (checked(answers.get(i)).integer() > 0) {
                tagged.add(keys.get(i));
            }
        }
        return tagged;
    }
}
