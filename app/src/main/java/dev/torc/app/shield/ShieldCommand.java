package dev.torc.app.shield;

import dev.torc.settings.InvalidValueException;
import dev.torc.settings.ShieldRule;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc shield}: adds rules, or lists them. */
@Command(
        name = "shield",
        description = "Protect keys from stampedes and stale values.",
        subcommands = {ShieldCommand.ListRules.class, ShieldCommand.Remove.class, SuggestCommand.class},
        preprocessor = ShieldCommand.SubcommandFirst.class,
        footer = {
            "",
            "For the keys of a rule, a stale value is gone within seconds, a hot key is refreshed before it expires,",
            "and a missing key is loaded once. Applications need no changes. Rules are stored, and"
                    + " apply to all nodes and",
            "databases. Shield only what can be reloaded: no sessions, locks or counters. Examples:",
            "  torc shield 'product:*' ':1:views.*'                shield these keys",
            "  torc shield 'report:*' --within 30s                 drop every late SET, whatever it costs",
            "  torc shield --server cache:7000                     the rules, and what they have saved",
            "  torc shield remove 'report:*'"
        })
public final class ShieldCommand extends RulesCommand {
    private static final Pattern TIME = Pattern.compile("([0-9]{1,9})(ms|s|m|)");

    @Parameters(paramLabel = "PATTERN", description = "key patterns, as in SCAN (default: list the rules)")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--within",
            paramLabel = "TIME",
            description =
                    "drop every suspect SET of loads that take up to this time, such as 500ms or 30s (default: learn the time, and bound the cost)")
    private @Nullable String within;

    @Option(names = "--strict", description = "after each delete, drop all SETs of the key for that time")
    private boolean strict;

    @Override
    List<SummedRule> run(ShieldedServers servers) throws IOException {
        if (patterns.isEmpty() && (within != null || strict)) {
            throw new UsageException("PATTERN is missing (expected: the keys of the rule, like 'product:*')");
        }
        if (!patterns.isEmpty()) {
            servers.change("ADD", words());
        }
        for (String pattern : patterns) {
            String warning = PatternWarning.of(pattern);
            if (warning != null) {
                warn(warning + " To undo: torc shield remove '" + pattern + "'");
            }
        }
        return servers.list(this::warn);
    }

    /** Returns the arguments of SHIELD ADD. */
    private List<String> words() {
        int withinMs = within == null ? ShieldRule.WITHIN_MS : milliseconds(within);
        List<String> words = new ArrayList<>();
        for (String pattern : patterns) {
            if (pattern.equalsIgnoreCase("within") || pattern.equalsIgnoreCase("strict")) {
                throw new UsageException(pattern + " (expected: a pattern, or the options --within and --strict)");
            }
            ShieldRule rule = within == null && !strict
                    ? ShieldRule.adaptive(pattern)
                    : new ShieldRule(pattern, withinMs, strict);
            words.addAll(rule.words());
        }
        try {
            ShieldRule.parse(words);
        } catch (InvalidValueException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        return words;
    }

    private static int milliseconds(String time) {
        Matcher parts = TIME.matcher(time);
        long ms = !parts.matches()
                ? 0
                : Long.parseLong(parts.group(1))
                        * switch (parts.group(2)) {
                            case "m" -> 60_000;
                            case "s" -> 1_000;
                            default -> 1;
                        };
        if (ms < ShieldRule.WITHIN_MS_MIN || ms > ShieldRule.WITHIN_MS_MAX) {
            throw new UsageException("--within " + time + " (expected: 10ms to 10m)");
        }
        return (int) ms;
    }

    /**
     * Moves a subcommand ahead of the options. Otherwise {@code torc shield --server X remove ...} would give the
     * address to this command, and remove the rule at the local server.
     */
    static final class SubcommandFirst implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface
        public boolean preprocess(Stack<String> words, CommandSpec command, ArgSpec unused, Map<String, Object> info) {
            for (int i = words.size() - 1; i >= 0 && !words.get(i).equals("--"); i--) {
                OptionSpec option = command.optionsMap().get(words.get(i));
                if (option != null) {
                    i -= option.arity().min();
                } else if (command.subcommands().containsKey(words.get(i))) {
                    words.push(words.remove(i));
                    break;
                }
            }
            return false;
        }
    }

    /** {@code torc shield list}: shows the rules. */
    @Command(
            name = "list",
            description = "List the rules, and what they have saved on all nodes.",
            footer = {
                "",
                "  loads              readers that got a miss, and so loaded the value",
                "  saved loads        readers that waited, and got the value of another client's load",
                "  early refreshes    readers that got a miss before the key expired, while all others got the value",
                "  dropped SETs       values that were discarded because they may be stale",
                "  provisional        values stored shortly after a change, which expire when the window closes",
                "  slow loads         loads that took longer than the window",
                "  wasted waits       readers that waited, and still had to load",
                "Each node counts since its startup, or since it received the rule."
            })
    static final class ListRules extends RulesCommand {
        @Override
        List<SummedRule> run(ShieldedServers servers) throws IOException {
            return servers.list(this::warn);
        }
    }

    /** {@code torc shield remove}: removes stored rules. */
    @Command(name = "remove", description = "Remove rules. Their keys then behave as in Redis.")
    static final class Remove extends RulesCommand {
        @Parameters(arity = "1..*", paramLabel = "PATTERN", description = "a rule's pattern, as in `torc shield list`")
        private List<String> patterns = new ArrayList<>();

        @Override
        List<SummedRule> run(ShieldedServers servers) throws IOException {
            List<SummedRule> before = servers.list(_ -> {});
            for (String pattern : patterns) {
                SummedRule rule = before.stream()
                        .filter(each -> each.pattern().equals(pattern))
                        .findFirst()
                        .orElseThrow(() -> new IOException(
                                "no rule '" + pattern + "' (expected: a pattern that `torc shield list` shows)"));
                if (!rule.isStored()) {
                    throw new IOException(fromSetting(rule));
                }
            }
            servers.change("REMOVE", patterns);
            List<SummedRule> after = servers.list(this::warn);
            after.stream()
                    .filter(rule -> patterns.contains(rule.pattern()) && !rule.isStored())
                    .forEach(rule -> warn(fromSetting(rule)));
            return after;
        }

        private static String fromSetting(SummedRule rule) {
            return "'" + rule.pattern() + "' stays in force by the " + rule.source()
                    + ". Take it out of `shield` in torc.conf, --shield or CONFIG SET there";
        }
    }
}
