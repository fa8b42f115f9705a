package dev.torc.settings;

import dev.torc.settings.NumberSetting.Form;
import java.util.List;
import java.util.Locale;

/** Writes docs/settings.md from the registry. */
final class SettingsPage {
    private static final String HEAD = """
            # Settings

            Generated from the registry; do not edit. A test says how to write it anew.

            Settings have redis.conf's names, values and syntax. They are given in a file, as options (`--name value`), or both, where
            options win: `./torc server my.conf --port 7000 --maxmemory 2gb`. `CONFIG GET`, `CONFIG SET` and `CONFIG REWRITE` work on
            all of them. A file or option with a name that is not listed here is refused.
            `CONFIG REWRITE` changes only the main file. It writes a setting behind an `include` that would override it, and fails if
            the next start would refuse the file or have other values.

            - **used**: Torc does what Redis does. **own**: Torc's own, unknown to Redis.
            - **not needed**, **not yet**, **newer**: accepted, kept and shown, but without effect; the log says so once at the start. *Not needed* is
              what tunes something that Torc does not have, *not yet* what belongs to a feature still to come,
              *newer* what tunes Redis 8 or Valkey. Their names `primaryauth`, `primaryuser`, `server-cpulist` and the like,
              `commandlog-execution-slower-than` and `commandlog-slow-execution-max-len` stand for the older ones.
            - **at start** is fixed while the server runs; **protected** needs `enable-protected-configs`.
            - Memory: bytes, or with a unit: `1k` = 1000, `1kb` = 1024, likewise `m`, `mb`, `g`, `gb`, in any case.
            - Directives that are no settings: `include path` (with `*`, `?` and `[]`); `rename-command name new-name` (`""` takes it away);
              `user NAME RULES...` declares a user, see `ACL SETUSER`; `loadmodule` is accepted without effect (not yet).

            Unlike in Redis, `maxmemory-policy` also takes `allkeys-tinylfu`, listed last where the words are listed.
            """;

    private SettingsPage() {}

    static String text(Settings settings) {
        StringBuilder page = new StringBuilder(HEAD);
        for (SettingGroup group : settings.groups()) {
            page.append("\n## ").append(group.title()).append("\n\n");
            page.append("| name | value | default | use | change | meaning |\n");
            page.append("|---|---|---|---|---|---|\n");
            for (Setting<?> setting : group.settings()) {
                if (!setting.spec().hidden()) {
                    row(page, setting);
                }
            }
        }
        return page.toString();
    }

    private static void row(StringBuilder page, Setting<?> setting) {
        String alias = setting.alias();
        String name = "`" + setting.name() + "`" + (alias == null ? "" : " (`" + alias + "`)");
        List<String> cells = List.of(
                name,
                value(setting),
                defaultValue(setting),
                use(setting),
                change(setting.spec()),
                setting.spec().meaning());
        page.append("| ").append(String.join(" | ", cells)).append(" |\n");
    }

    private static String value(Setting<?> setting) {
        String bounds = setting instanceof NumberSetting number ? bounds(number) : "";
        return bounds.isEmpty() ? typeName(setting) : typeName(setting) + ", " + bounds;
    }

    private static String defaultValue(Setting<?> setting) {
        if (setting instanceof DirectorySetting) {
            return "where it was started";
        }
        String text = setting instanceof NumberSetting number && number.form == Form.MEMORY
                ? CText.memoryText(number.longValue())
                : setting.text();
        return text.isEmpty() ? "none" : "`" + text + "`";
    }

    private static String use(Setting<?> setting) {
        return switch (setting.use()) {
            case USED -> "used";
            case OWN -> "own";
            case NOT_NEEDED -> "not needed";
            case NEWER -> "newer";
            case NOT_YET -> "not yet";
        };
    }

    private static String change(Spec spec) {
        return spec.immutable() ? "at start" : spec.secured() ? "protected" : "any time";
    }

    /** Returns the kind of value in a few words. */
    static String typeName(Setting<?> setting) {
        return switch (setting) {
            case BindSetting _ -> "up to " + BindSetting.MOST_ADDRESSES + " addresses";
            case BooleanSetting _ -> "yes or no";
            case BufferLimitsSetting _ -> "class, hard limit, soft limit, seconds";
            case ChoiceSetting choice ->
                (choice.takesManyWords() ? "any of " : "one of ") + String.join(", ", choice.choices());
            case DirectorySetting _ -> "path";
            case KeyspaceEventsSetting _ -> "letters out of Ag$lshzxeKEtmdn";
            case NumberSetting number ->
                number.form.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            case ObjectivesSetting _ -> "pairs of a name and a number";
            case OomScoresSetting _ -> "three integers";
            case PatternsSetting _ -> "patterns";
            case PercentilesSetting _ -> "numbers";
            case RegionHomesSetting _ -> "pairs of a pattern and a region";
            case RegionNumbersSetting _ -> "name=number pairs";
            case ReplicaOfSetting _ -> "host and port";
            case SaveSetting _ -> "pairs of seconds and changes";
            case ShieldSetting _ -> "patterns with options";
            case TextSetting _ -> "text";
            default -> throw new AssertionError("the page has no words for " + setting.getClass());
        };
    }

    /** Returns the bounds, or "" if they are not worth showing. */
    private static String bounds(NumberSetting number) {
        Form form = number.form;
        long least = number.least;
        long most = number.most;
        if (most == NumberSetting.UNBOUNDED || (form != Form.INTEGER && least == 0 && most == Long.MAX_VALUE)) {
            return "";
        }
        int radix = form == Form.OCTAL ? 8 : 10;
        if (form == Form.MEMORY_OR_PERCENT) {
            return "at most " + -least + "%";
        }
        String from = form == Form.MEMORY ? CText.memoryText(least) : Long.toString(least, radix);
        if (most >= Integer.MAX_VALUE) {
            return least == Integer.MIN_VALUE ? "" : "from " + from;
        }
        return from + " to " + Long.toString(most, radix);
    }
}
