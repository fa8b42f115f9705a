package dev.torc.search.schema;

import java.util.Locale;
import java.util.Set;

/** The languages whose words have stems. */
public final class Languages {
    public static final String DEFAULT = "english";

    public static final Set<String> ALL = Set.of(("arabic armenian basque catalan danish dutch english finnish french"
                    + " german greek hindi hungarian indonesian irish italian lithuanian nepali norwegian portuguese"
                    + " romanian russian serbian spanish swedish tamil turkish yiddish")
            .split(" "));

    private Languages() {}

    /** Returns a language's name in lower case, or throws the error for an unknown one. */
    public static String parse(String name) {
        String language = Latin1.quoted(name).toLowerCase(Locale.ROOT);
        if (language.equals("chinese")) {
            throw SearchException.unsupported("LANGUAGE chinese");
        } else if (!ALL.contains(language)) {
            throw new SearchException("Invalid language");
        }
        return language;
    }
}
