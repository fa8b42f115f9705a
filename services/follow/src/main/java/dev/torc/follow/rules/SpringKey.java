package dev.torc.follow.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys that Torc's starter for Spring gives to the results of a cached method. They are the cache's name and the
 * method's arguments, as JSON with the names of classes.
 */
final class SpringKey {
    private static final Pattern SIGNATURE = Pattern.compile("([^\\s:(]+)\\s*\\((.*)\\)");
    private static final String SEVERAL =
            "{\"@class\":\"org.springframework.cache.interceptor.SimpleKey\",\"params\":[\"[Ljava.lang.Object;\",[";

    private SpringKey() {}

    /**
     * Parses a cache's name with the types and columns of the arguments, such as {@code products(Long id)}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    static Template parse(String text) {
        Matcher signature = SIGNATURE.matcher(text);
        if (!signature.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' (expected: a cache and the method's arguments, as in \"products(Long id)\")");
        }
        List<String> arguments = signature.group(2).isBlank()
                ? List.of()
                : List.of(signature.group(2).split(",", -1));
        List<Template.Part> parts = new ArrayList<>();
        parts.add(new Template.Fixed(signature.group(1) + ":" + (arguments.size() == 1 ? "" : SEVERAL)));
        for (String argument : arguments) {
            addArgument(parts.size() == 1 ? "" : ",", argument.strip(), parts);
        }
        if (arguments.size() != 1) {
            parts.add(new Template.Fixed("]]}"));
        }
        return new Template(parts);
    }

    private static void addArgument(String separator, String argument, List<Template.Part> parts) {
        String[] words = argument.split("\\s+", 2);
        String form = switch (words.length == 2 ? words[0] : "") {
            case "int", "Integer", "boolean", "Boolean" -> "?";
            case "long", "Long" -> "[\"java.lang.Long\",?]";
            case "short", "Short" -> "[\"java.lang.Short\",?]";
            case "String" -> "\"?\"";
            case "UUID" -> "[\"java.util.UUID\",\"?\"]";
            case "LocalDate" -> "[\"java.time.LocalDate\",\"?\"]";
            default ->
                throw new IllegalArgumentException("argument '" + argument + "' (expected: Integer, Long,"
                        + " Short, Boolean, String, UUID or LocalDate, and then a column)");
        };
        int place = form.indexOf('?');
        parts.add(new Template.Fixed(separator + form.substring(0, place)));
        parts.add(new Template.Column(words[1], words[0].equals("String")));
        parts.add(new Template.Fixed(form.substring(place + 1)));
    }

    /** Returns text as the Java client writes it within a JSON string. */
    static String escaped(String text) {
        StringBuilder json = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int known = "\"\\\b\t\n\f\r".indexOf(c);
            if (known >= 0) {
                json.append('\\').append("\"\\btnfr".charAt(known));
            } else if (c < ' ') {
                json.append(String.format(Locale.ROOT, "\\u%04X", (int) c));
            } else {
                json.append(c);
            }
        }
        return json.toString();
    }
}
