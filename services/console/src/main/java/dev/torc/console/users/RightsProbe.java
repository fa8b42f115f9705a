package dev.torc.console.users;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.reply.ErrorKind;
import dev.torc.protocol.reply.Errors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which of the page's commands a user may run, so that the page shows only buttons that work. It queues them
 * after MULTI, where a server checks their rights, and never sends EXEC. ACL DRYRUN would need an admin's rights.
 */
public final class RightsProbe {
    private static final byte[] ANY_KEY = "torc-console".getBytes(StandardCharsets.US_ASCII);
    private static final String KEY = "key";
    private static final String UNLINK = "UNLINK key";
    private static final String RESTORE = "RESTORE key 0 x";
    private static final String INVALIDATE_TAG = "INVALIDATE TAG key";
    private static final String INVALIDATE_MATCH = "INVALIDATE MATCH key";

    /** A node of 1.2.0 queues no INVALIDATE, whatever the permissions. Commands of its categories stand in. */
    private static final Map<String, String> STAND_INS = Map.of(INVALIDATE_TAG, UNLINK, INVALIDATE_MATCH, RESTORE);

    private static final List<String> READS = List.of("TYPE key", "SCAN 0");
    private static final List<String> CHANGES = List.of(
            "SET key x",
            "HSET key x x",
            "RPUSH key x",
            "SADD key x",
            "ZADD key 0 x",
            "XADD key * x x",
            "JSON.SET key $ 0",
            UNLINK,
            "PEXPIRE key 1",
            "TAG key key",
            RESTORE,
            INVALIDATE_TAG,
            INVALIDATE_MATCH,
            "TORC SPREAD key",
            "CLIENT KILL ID 0");

    private RightsProbe() {}

    /**
     * Returns the first words of the commands that the servers would run for a user, and MULTI if that is one.
     * INVALIDATE stands for INVALIDATE TAG, and INVALIDATE MATCH is listed in full.
     *
     * @param key the key that they are about; null for keys in general
     */
    public static List<String> allowed(User user, byte @Nullable [] key) throws IOException {
        List<String> lines = new ArrayList<>(READS);
        lines.addAll(user.isReadOnly() ? List.of() : CHANGES);
        byte[] name = key == null ? ANY_KEY : key;
        List<RespValue> queued = user.commands()
                .queued(lines.stream().map(line -> command(line, name)).toList());
        List<RespValue> replies =
                queued.size() > 1 ? queued.subList(1, queued.size()) : withoutQueue(user, name, lines.size());
        // A user who may not even read the made-up key has key patterns, and may well change the keys that match them.
        boolean hasPatterns = key == null && isAboutKey(replies.getFirst());
        // A cluster's replica redirects writes with a key. Its READONLY for those without one says nothing of the user.
        boolean redirects = false;
        for (RespValue reply : replies) {
            redirects |= reply.isError() && ErrorKind.of(reply.text()) == ErrorKind.REDIRECT;
        }
        List<String> allowed = new ArrayList<>(queued.getFirst().isError() ? List.of() : List.of("MULTI"));
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            RespValue reply = replies.get(
                    isNeverQueued(replies.get(i)) ? lines.indexOf(STAND_INS.getOrDefault(line, UNLINK)) : i);
            if (!isRefused(reply, redirects) || hasPatterns && isAboutKey(reply)) {
                allowed.add(line.equals(INVALIDATE_MATCH) ? "INVALIDATE MATCH" : line.split(" ", 2)[0]);
            }
        }
        return allowed;
    }

    /** Lets a SET with a syntax error stand for all changes. Servers check rights before they look at its options. */
    private static List<RespValue> withoutQueue(User user, byte[] key, int count) throws IOException {
        List<RespValue> replies = new ArrayList<>(
                user.commands().anywhere(List.of(words("TYPE", key), words("SCAN", "0", "COUNT", "1"))));
        if (!user.isReadOnly()) {
            List<RespValue> set =
                    user.commands().unlessHeld(List.<byte[][]>of(words("SET", key, "", "no-such-option")));
            // A server holds a write only after it has checked the rights, so TYPE's reply can stand in.
            replies.add(set.isEmpty() ? replies.getFirst() : set.getFirst());
        }
        while (replies.size() < count) {
            replies.add(replies.getLast());
        }
        return replies;
    }

    private static byte[][] command(String line, byte[] key) {
        return words(Arrays.stream(line.split(" ", -1))
                .map(word -> word.equals(KEY) ? (Object) key : word)
                .toArray());
    }

    private static boolean isRefused(RespValue reply, boolean redirects) throws IOException {
        return isError(reply, "NOPERM") || isError(reply, "ERR unknown") || !redirects && isError(reply, "READONLY");
    }

    private static boolean isError(RespValue reply, String start) throws IOException {
        return reply.isError() && reply.text().startsWith(start);
    }

    private static boolean isNeverQueued(RespValue reply) throws IOException {
        return reply.isError() && reply.text().equals(Errors.NOT_INSIDE_MULTI.text());
    }

    /** Whether a reply denies a key, as opposed to the command. */
    public static boolean isAboutKey(RespValue reply) throws IOException {
        return isError(reply, "NOPERM") && reply.text().contains("to access");
    }
}
