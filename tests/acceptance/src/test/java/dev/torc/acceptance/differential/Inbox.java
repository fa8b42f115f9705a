package dev.torc.acceptance.differential;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what a proxy for several shards sends to one client, where the manual allows another order than Redis's.
 * Replies keep their order, and so do messages, and the events of each key. An invalidation may be replaced by wider or
 * narrower ones, and MONITOR may show further commands.
 */
final class Inbox {
    private static final String REPLIES = "replies";
    private static final String INVALIDATIONS = "invalidations";
    private static final String MONITOR = "monitor ";

    private static final Pattern EVENT_CHANNEL = Pattern.compile("(?s)__(\\w+)@\\d+__:(.*)");
    private static final Pattern MONITOR_LINE = Pattern.compile("(?s)\\d+\\.\\d+ \\[(\\d+) \\S+] (.*)");

    /** MONITOR shows what the nodes run, and the proxy answers these itself or sends them in another form. */
    private static final Pattern NOT_MONITORED =
            Pattern.compile("(?s).* \"(SELECT|PING|ECHO|HELLO|CLIENT|MULTI|EXEC|DISCARD|WATCH|UNWATCH)\".*");

    private final RespConnection connection;
    private final List<RespReply> unread = new ArrayList<>();

    /** The words of commands, among them all keys that the client may have cached and has not been told to drop. */
    private final Set<String> cached = new HashSet<>();

    Inbox(RespConnection connection) {
        this.connection = connection;
    }

    void mayCache(Collection<String> words) {
        cached.addAll(words);
    }

    /** Returns the next reply to a command, and leaves it unread. */
    RespReply peekReply() {
        return peek(REPLIES);
    }

    /** Returns what corresponds to something that Redis has sent. */
    RespReply take(RespReply expected) {
        String lane = laneOf(expected);
        if (lane.equals(INVALIDATIONS)) {
            return awaitInvalidation(expected);
        }
        if (lane.startsWith(MONITOR) && NOT_MONITORED.matcher(lane).matches()) {
            return expected;
        }
        RespReply actual = peek(lane);
        unread.remove(actual);
        return lane.startsWith(MONITOR) && !hasEnded(actual) ? expected : actual;
    }

    /** Returns the replies, messages and events that have been passed over. */
    List<RespReply> unread() {
        return unread.stream().filter(each -> !laneOf(each).startsWith(MONITOR)).toList();
    }

    private RespReply peek(String lane) {
        long deadlineNs = System.nanoTime() + Side.PATIENCE.toNanos();
        for (int i = 0; ; i++) {
            while (i == unread.size()) {
                if (System.nanoTime() - deadlineNs > 0) {
                    return RespReply.line(RespReply.BROKEN, "only " + unread);
                }
                receive();
            }
            if (laneOf(unread.get(i)).equals(lane) || hasEnded(unread.get(i))) {
                return unread.get(i);
            }
        }
    }

    private RespReply awaitInvalidation(RespReply expected) {
        List<String> keys = keysOf(expected);
        while (keys.isEmpty() ? !cached.isEmpty() : keys.stream().anyMatch(cached::contains)) {
            if (hasEnded(receive())) {
                return unread.removeLast();
            }
        }
        return expected;
    }

    private RespReply receive() {
        RespReply next = connection.read();
        if (!laneOf(next).equals(INVALIDATIONS)) {
            unread.add(next);
        } else if (keysOf(next).isEmpty()) {
            cached.clear();
        } else {
            keysOf(next).forEach(cached::remove);
        }
        return next;
    }

    private static boolean hasEnded(RespReply reply) {
        return reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN;
    }

    /** Returns no keys for the invalidation of all. */
    private static List<String> keysOf(RespReply invalidation) {
        return invalidation.items().getLast().items().stream()
                .map(RespReply::text)
                .toList();
    }

    static boolean isReply(RespReply reply) {
        return laneOf(reply).equals(REPLIES);
    }

    /** Names the sequence within which something must arrive in order. */
    private static String laneOf(RespReply reply) {
        List<RespReply> items = reply.items();
        Matcher line = MONITOR_LINE.matcher(reply.text());
        if (reply.kind() == '+' && line.matches()) {
            // A prepared part of a transaction has its commands' names in lowercase.
            return MONITOR + line.group(1) + " " + line.group(2).toUpperCase(Locale.ROOT);
        }
        if (reply.kind() == '>' && items.getFirst().text().equals("invalidate")) {
            return INVALIDATIONS;
        }
        if (items.size() < 3 || !items.getFirst().text().matches("[ps]?message")) {
            return REPLIES;
        }
        Matcher event = EVENT_CHANNEL.matcher(items.get(items.size() - 2).text());
        return event.matches()
                ? "key " + keyOf(event.group(1), event.group(2), items.getLast().text())
                : "messages";
    }

    private static String keyOf(String kind, String channelEnd, String payload) {
        return switch (kind) {
            case "keyevent" -> payload;
            case "subkeyevent" -> payload.substring(payload.indexOf(':') + 1, payload.indexOf('|'));
            case "subkeyspaceitem" -> channelEnd.substring(0, channelEnd.indexOf('\n'));
            case "subkeyspaceevent" -> channelEnd.substring(channelEnd.indexOf('|') + 1);
            default -> channelEnd;
        };
    }
}
