package dev.torc.commands.feature.hosting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.settings.Settings;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps administrative commands from the applications' password, except for those that libraries and exporters use. */
public final class ApplicationCommands {
    private static final Set<String> ALLOWED = Set.of("""
            client|kill client|list client|no-evict client|unblock commandlog|get commandlog|len commandlog|reset
            config|get latency|histogram latency|history latency|latest module|list monitor shield|add shield|list
            shield|remove shield|suggest slowlog|get slowlog|len slowlog|reset""".split("\\s"));

    /** Never changed. It only tells which settings exist, and which are secret. */
    private static final Settings SETTINGS = new Settings(".");

    private ApplicationCommands() {}

    static Verdict check(Call call) {
        if (!call.spec().has(CommandFlag.ADMIN)) {
            return Verdict.RUN_REPEATS;
        }
        return refusal(call.spec(), call) instanceof String error ? Verdict.refuse(error) : Verdict.RUN;
    }

    /** Returns why applications may not run a command with the flag {@code admin}, or null. */
    public static @Nullable String refusal(CommandSpec spec, Arguments words) {
        boolean setsEvents =
                spec.fullName().equals("config|set") && words.count() == 4 && words.is(2, "notify-keyspace-events");
        return setsEvents || ALLOWED.contains(spec.fullName())
                ? null
                : "NOPERM the '" + spec.fullName() + "' command requires the admin password";
    }

    /** Whether applications may read a setting. One that only a later release knows could be a secret. */
    public static boolean mayRead(String setting) {
        return SETTINGS.find(setting) != null && !SETTINGS.isSensitive(setting);
    }
}
