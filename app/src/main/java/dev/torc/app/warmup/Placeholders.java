package dev.torc.app.warmup;

import dev.torc.store.FormatLevel;
import dev.torc.text.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** Fills the blanks in the words of a {@link Play}, such as {@code $key}, with made-up data. */
final class Placeholders {
    private static final int KEYS = 4_000;
    private static final int SMALL_COLLECTIONS = 60;
    private static final int FEW = 4;
    private static final int MEMBERS_OF_SMALL = 24;

    /** More than a packed collection holds, so that some change their form. */
    private static final int MEMBERS_OF_MEDIUM = 600;

    private static final int MEMBERS_OF_LARGE = 20_000;
    private static final int LARGE_BYTES = 300_000;

    /** Upper bounds for the length of a value. Each is chosen equally often. */
    private static final int[] VALUE_BYTES = {4, 16, 40, 40, 120, 120, 120, 120, 300, 300, 1_200, 5_000};

    private static final String[] COLLECTIONS = {"hash:", "set:", "zset:", "list:"};

    private final Random random;
    private final Map<String, String> scripts;
    private final Map<String, String> digests = new HashMap<>();

    /** Text that values are cut from. Its first half can be compressed. */
    private final String text;

    /** How many different members the last collection has, and whether they are all numbers. */
    private int members = MEMBERS_OF_SMALL;

    private boolean numeric;

    Placeholders(Random random, Map<String, String> scripts) {
        this.random = random;
        this.scripts = scripts;
        byte[] noise = new byte[LARGE_BYTES];
        random.nextBytes(noise);
        String json = "{\"id\":17,\"name\":\"value\"},";
        text = json.repeat(LARGE_BYTES / json.length()) + new String(noise, StandardCharsets.ISO_8859_1);
    }

    /** Returns the word with its blank filled. A blank is a dollar sign and lower-case letters. */
    String fill(String word) {
        if (word.startsWith("$text:")) {
            return script(word.substring("$text:".length()));
        }
        if (word.startsWith("$sha:")) {
            return digests.computeIfAbsent(word.substring("$sha:".length()), name -> digest(script(name)));
        }
        int start = word.indexOf('$');
        int end = start + 1;
        while (start >= 0 && end < word.length() && Character.isLowerCase(word.charAt(end))) {
            end++;
        }
        return end == start + 1
                ? word
                : word.substring(0, start)
                        .concat(blank(word.substring(start + 1, end)))
                        .concat(word.substring(end));
    }

    private String blank(String name) {
        return switch (name) {
            case "key" -> key();
            case "some" -> random.nextInt(4) == 0 ? COLLECTIONS[random.nextInt(COLLECTIONS.length)] + small() : key();
            case "few" -> number(0, FEW);
            case "small" -> small();
            case "any" -> any();
            case "member" -> member();
            case "value" -> random.nextInt(12) == 0 ? number(0, 1_000_000) : value();
            case "large" -> cut(random.nextInt(LARGE_BYTES >> random.nextInt(5)));
            case "number" -> number(0, 1 << random.nextInt(1, 17));
            case "count" -> number(1, 12);
            case "index" -> number(-6, 12);
            case "score" -> score();
            case "seconds" -> number(1, 1 << random.nextInt(1, 22));
            case "millis" -> number(1, 1 << random.nextInt(3, 16));
            case "unix" -> Long.toString(System.currentTimeMillis() / 1000 + random.nextInt(-5, 100));
            case "formats" -> Integer.toString(FormatLevel.CURRENT);
            default ->
                throw new IllegalArgumentException("blank $" + name + " (expected: one that Placeholders knows)");
        };
    }

    /** Returns a short or a long key, with or without a hash tag, since their slots are computed in different ways. */
    private String key() {
        int number = random.nextInt(random.nextBoolean() ? KEYS : KEYS / 20);
        return switch (number % 8) {
            case 0 -> "{user:" + number + "}:cart";
            case 1 -> "session:" + number + ":4f2a9c0e-77d1-4b6e-9a35-0c1d2e3f4a5b".repeat(1 + number % 7);
            case 2 -> "k" + number;
            case 3 -> "product:details:" + number;
            default -> "key:" + number;
        };
    }

    private String small() {
        int number = random.nextInt(SMALL_COLLECTIONS);
        members = MEMBERS_OF_SMALL;
        numeric = number % 4 == 0;
        return Integer.toString(number);
    }

    private String any() {
        int size = random.nextInt(8);
        if (size > 3) {
            return small();
        }
        members = size < 2 ? MEMBERS_OF_LARGE : MEMBERS_OF_MEDIUM;
        numeric = size == 3;
        return size < 2 ? "large" : numeric ? "numbers" : "medium";
    }

    private String member() {
        int number = random.nextInt(members);
        if (numeric) {
            return Long.toString(number % 11 == 0 ? number * 1_000_000_007L : number);
        }
        return (number % 5 == 0 ? "f" : "member:") + number;
    }

    private String score() {
        return switch (random.nextInt(4)) {
            case 0 -> Double.toString(random.nextInt(-1_000, 100_000) / 100.0);
            case 1 -> random.nextBoolean() ? Double.toString(random.nextDouble()) : "17000000" + number(10_000, 99_999);
            default -> number(0, 1_000);
        };
    }

    private String value() {
        return cut(random.nextInt(VALUE_BYTES[random.nextInt(VALUE_BYTES.length)]));
    }

    private String cut(int length) {
        int start = random.nextInt(text.length() - length);
        return text.substring(start, start + length);
    }

    private String number(int least, int bound) {
        return Integer.toString(random.nextInt(least, bound));
    }

    private String script(String name) {
        String script = scripts.get(name);
        if (script == null) {
            throw new IllegalArgumentException("script " + name + " (expected: one of " + scripts.keySet() + ")");
        }
        return script;
    }

    private static String digest(String script) {
        byte[] bytes = script.getBytes(StandardCharsets.ISO_8859_1);
        return Digests.hex("SHA-1", bytes);
    }
}
