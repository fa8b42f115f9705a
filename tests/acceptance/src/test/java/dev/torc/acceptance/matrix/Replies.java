package dev.torc.acceptance.matrix;

import dev.torc.peers.Quoting;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The replies to a step, a line for each command. Equal data gives equal lines: they contain no key's name, no order of
 * a hash table and no time of today. A long value is shortened to its length and its checksum.
 */
record Replies(List<String> lines) {
    private static final int SHORT = 48;
    private static final int SHOWN = 60;
    private static final long RECENT_MS = TimeUnit.HOURS.toMillis(1);

    /** The parts of memcached's replies that belong to the entry: found, missing, flags, stale, cas. */
    private static final Pattern OF_ENTRY = Pattern.compile("\\b(HD|ME|EN|f\\d+|X|cas=\\d+|\\w*ERROR.*)\\b");

    static Replies of(List<List<String>> commands, List<RespReply> replies, String key) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String command = commands.get(i).getFirst();
            if (!replies.get(i).text().equals("QUEUED")) {
                lines.add(command + " " + line(command, replies.get(i), key));
            }
        }
        return new Replies(lines);
    }

    private static String line(String command, RespReply reply, String key) {
        if (reply.isError()) {
            return text(reply, key).replaceFirst("missing for \\d+ ms", "missing");
        }
        return switch (command) {
            case "REGION" -> reply.isAggregate() ? reply.items().getLast().text() : reply.text(); // no token, no slots
            case "SHIELD" -> reply.isAggregate() ? ruleOf(key, reply) : reply.text();
            case "FT.INFO" -> text(reply.items().subList(0, 8), key); // the definition, without the figures
            case "SMEMBERS" ->
                reply.items().stream()
                        .map(item -> text(item, key))
                        .sorted()
                        .toList()
                        .toString();
            case "HGETALL" ->
                reply.entries().stream()
                        .map(pair -> text(pair, key))
                        .sorted()
                        .toList()
                        .toString();
            case "XINFO" ->
                reply.entries().stream()
                        .filter(pair -> !pair.getFirst().text().startsWith("radix-tree"))
                        .map(pair -> text(pair, key))
                        .toList()
                        .toString();
            case "MEMCACHED_RO" ->
                OF_ENTRY.matcher(reply.text())
                        .results()
                        .map(MatchResult::group)
                        .toList()
                        .toString();
            default -> text(reply, key);
        };
    }

    /** Returns the rule of one row in a reply to SHIELD LIST, or nothing. */
    private static String ruleOf(String key, RespReply list) {
        return list.items().stream()
                .filter(rule -> key.contains(rule.items().get(1).text().replace(":*", "}")))
                .map(rule -> text(rule, key))
                .collect(Collectors.joining());
    }

    private static String text(List<RespReply> items, String key) {
        return items.stream().map(item -> text(item, key)).collect(Collectors.joining(" ", "[", "]"));
    }

    private static String text(RespReply reply, String key) {
        String text = reply.text();
        if (reply.isAggregate()) {
            return text(reply.items(), key);
        } else if (reply.kind() == ':') {
            return Math.abs(Long.parseLong(text) - System.currentTimeMillis()) < RECENT_MS ? "(now)" : text;
        } else if (reply.isError()) {
            return "(error) " + text.replace(key, "$");
        } else if (reply.kind() != '$') {
            return reply.kind() == RespReply.NULL_BULK || reply.kind() == RespReply.NULL_ARRAY ? "(nil)" : text;
        } else if (text.equals(key)) {
            return "$";
        } else if (text.length() <= SHORT) {
            return '"' + text + '"';
        }
        CRC32C sum = new CRC32C();
        sum.update(RespReply.bytes(text));
        return "(" + text.length() + " bytes, sum " + sum.getValue() + ")";
    }

    boolean hasError() {
        return lines.stream().anyMatch(line -> line.contains("(error)") || line.contains("_ERROR"));
    }

    /** Returns both replies around their first difference, or null if there is none. */
    @Nullable String differenceFrom(Replies expected) {
        for (int i = 0; i < Math.max(lines.size(), expected.lines.size()); i++) {
            String got = i < lines.size() ? lines.get(i) : "nothing";
            String wanted = i < expected.lines.size() ? expected.lines.get(i) : "nothing";
            if (!got.equals(wanted)) {
                int at = Arrays.mismatch(got.toCharArray(), wanted.toCharArray());
                return "expected " + around(wanted, at) + ", got " + around(got, at);
            }
        }
        return null;
    }

    private static String around(String line, int at) {
        int from = Math.max(0, at - SHOWN);
        String command = from == 0 ? "" : line.substring(0, line.indexOf(' ')) + " ...";
        return Quoting.quote(command + line.substring(from, Math.min(line.length(), at + SHOWN)));
    }
}
