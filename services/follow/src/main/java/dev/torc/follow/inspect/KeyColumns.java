package dev.torc.follow.inspect;

import dev.torc.follow.rules.Rule;
import dev.torc.follow.rules.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What a key says about its row. Several templates may fit a key. A special case of another wins: a key of
 * {@code product:{id}:reviews} is not one of {@code product:{id}}.
 */
sealed interface KeyColumns {
    int KEY_BYTES_MAX = 1_024;
    String AMBIGUOUS = "the key can be read in several ways";

    /** The key is one of the rule. The database must {@linkplain Reading#choose choose} among several readings. */
    record Known(List<Map<String, String>> readings) implements KeyColumns {}

    /** The key has no meaning, or too many. */
    record Unknown(String reason) implements KeyColumns {}

    /** The key is one of another rule. */
    record Foreign() implements KeyColumns {}

    static KeyColumns of(byte[] bytes, Rule rule, List<Rule> allRules) {
        String key = bytes.length > KEY_BYTES_MAX ? null : CachedValue.utf8(bytes);
        if (key == null) {
            return new Unknown("the key is not UTF-8, or has more than " + KEY_BYTES_MAX + " bytes");
        }
        List<Template> fitting = allRules.stream()
                .flatMap(each -> each.keys().stream())
                .filter(template -> !template.rowsOf(key).isEmpty())
                .toList();
        List<Template> narrowest = fitting.stream()
                .filter(wide -> fitting.stream().noneMatch(other -> covers(wide, other) && !covers(other, wide)))
                .toList();
        List<Map<String, String>> rows = new ArrayList<>();
        boolean isAmbiguous =
                narrowest.stream().map(Template::pattern).distinct().count() > 1;
        for (Template template : narrowest) {
            if (rule.keys().contains(template)) {
                rows.addAll(template.rowsOf(key));
            }
        }
        if (rows.isEmpty()) {
            return fitting.isEmpty() ? new Unknown("the key does not fit its template") : new Foreign();
        }
        return isAmbiguous || rows.size() > Template.READINGS_MAX
                ? new Unknown(AMBIGUOUS)
                : new Known(rows.stream().distinct().toList());
    }

    /** Whether one template fits the keys of another, whatever their values are. */
    private static boolean covers(Template wide, Template narrow) {
        return !wide.rowsOf(String.valueOf(narrow.of(_ -> "\uFFFF"))).isEmpty();
    }
}
