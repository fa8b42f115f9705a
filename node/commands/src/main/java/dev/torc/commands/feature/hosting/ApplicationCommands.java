package dev.torc.commands.feature.hosting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.CommandFlag;
import dev.torc.commands.call.spec.CommandSpec;
import java.util.Set;

/** Keeps administrative commands from the applications' password, except for those that libraries and exporters use. */
final class ApplicationCommands {
    private static final Set<String> ALLOWED = Set.of("""
            client|kill client|list client|no-evict client|unblock commandlog|get commandlog|len commandlog|reset
            config|get latency|histogram latency|history latency|latest module|list monitor shield|add shield|list
            shield|remove shield|suggest slowlog|get slowlog|len slowlog|reset""".split("\\s"));

    private ApplicationCommands() {}

    static Verdict check(Call call) {
        CommandSpec spec = call.spec();
        if (!spec.has(CommandFlag.ADMIN)) {
            return Verdict.RUN_REPEATS;
        }
        boolean setsEvents =
                spec.fullName().equals("config|set") && call.count() == 4 && call.is(2, "notify-keyspace-events");
        return setsEvents || ALLOWED.contains(spec.fullName())
                ? Verdict.RUN
                : Verdict.refuse("NOPERM the '" + spec.fullName() + "' command requires the admin password");
    }
}
