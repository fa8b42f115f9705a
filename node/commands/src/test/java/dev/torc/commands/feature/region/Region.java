package dev.torc.commands.feature.region;

import dev.torc.commands.CommandFixture;
import dev.torc.store.TagHistory;
import java.util.ArrayList;
import java.util.List;

/** A region with one server, without a network. */
final class Region implements AutoCloseable {
    final CommandFixture commands = new CommandFixture();

    /** @param settings names and values by turns, beside those that name the regions eu, us and ap */
    Region(String name, String... settings) {
        List<String> words = new ArrayList<>(List.of("config", "set", "regions", "eu=1 us=2 ap=3", "region", name));
        words.addAll(List.of(settings));
        String reply = commands.run(words.toArray(String[]::new));
        if (!reply.equals("+OK\r\n")) {
            throw new AssertionError(reply);
        }
    }

    String run(String words) {
        return commands.run(words.split(" "));
    }

    /** Returns a key's event; "" if there is nothing to tell. */
    String event(String key) {
        return only(commands.run("region", "changed", key));
    }

    /** Applies an event and returns the reply: 1, 0 or an error's text. */
    String merge(String key, String event) {
        String reply = commands.run("region", "merge", key, event);
        return reply.substring(reply.indexOf('\n') + 2).strip();
    }

    /** Tells another region what this one has of a key. */
    String tell(Region other, String key) {
        String event = event(key);
        return event.isEmpty() ? "nothing" : other.merge(key, event);
    }

    /** Tells another region all that this one has in a hash slot. Returns the number of keys. */
    int tellSlot(Region other, int slot) {
        int keys = 0;
        String cursor = "0";
        do {
            List<String> words = strings(run("region events " + slot + " " + cursor));
            cursor = words.getFirst();
            for (int i = 1; i < words.size(); i += 2) {
                other.merge(words.get(i), words.get(i + 1));
                keys++;
            }
        } while (!cursor.equals("0"));
        return keys;
    }

    /** Tells another region the invalidations of tags that this one remembers. */
    void tellHistory(Region other) {
        TagHistory history = new TagHistory(commands.keyspace());
        for (int part = 0; part < TagHistory.PARTS; part++) {
            long[] pairs = history.part(part);
            for (int i = 0; i < pairs.length; i += 2) {
                other.run("region retold " + pairs[i] + " " + pairs[i + 1]);
            }
        }
    }

    private static List<String> strings(String reply) {
        List<String> strings = new ArrayList<>();
        int at = 0;
        while (at < reply.length()) {
            int end = reply.indexOf("\r\n", at);
            if (reply.charAt(at) == '$') {
                int length = Integer.parseInt(reply.substring(at + 1, end));
                strings.add(reply.substring(end + 2, end + 2 + length));
                end += 2 + length;
            }
            at = end + 2;
        }
        return strings;
    }

    /** Returns the only string in an array's reply. */
    private static String only(String reply) {
        String value = reply.substring(reply.indexOf('$') + 1);
        int length = Integer.parseInt(value.substring(0, value.indexOf('\r')));
        int start = value.indexOf('\n') + 1;
        return length < 0 ? "" : value.substring(start, start + length);
    }

    @Override
    public void close() {
        commands.close();
    }
}
