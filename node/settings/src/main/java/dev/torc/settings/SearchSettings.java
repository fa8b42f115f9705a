package dev.torc.settings;

import static dev.torc.settings.Spec.own;

/**
 * The settings of search. Redis's other names that begin with {@link #PREFIX} are accepted in a file, without effect.
 */
public final class SearchSettings extends SettingGroup {
    /** The longest time of a search, whatever the setting or a query's TIMEOUT says. */
    public static final long TIMEOUT_MS_MAX = 60_000;

    static final String PREFIX = "search-";

    public final NumberSetting timeoutMs = number(
            own("search-timeout", "Search timeout in milliseconds; 0: the maximum, one minute"),
            500,
            0,
            Long.MAX_VALUE);

    SearchSettings() {
        super("Search");
    }
}
