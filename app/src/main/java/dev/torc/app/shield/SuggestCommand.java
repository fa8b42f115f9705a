package dev.torc.app.shield;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.protocol.kinds.Advice;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.protocol.kinds.Suggestion;
import dev.torc.terminal.Json;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.VisibleText;
import dev.torc.text.Plural;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code torc shield suggest}: says for which keys a rule would help. */
@Command(
        name = "suggest",
        description = "Suggest key patterns that would benefit from a rule.",
        footer = {
            "",
            "  loads                 SETs that followed a miss",
            "  loaded twice          loads that finished after another client had stored the key",
            "  SET after a delete    loads that finished after a delete, and may have stored a stale value",
            "Each primary counts since startup or CONFIG RESETSTAT. Keys that look like sessions," + " locks, queues",
            "or counters are never suggested."
        })
final class SuggestCommand extends TerminalCommand {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Kinds that are listed with the reason why they are left out. */
    private static final int LEFT_OUT_MAX = 10;

    @Mixin
    private ServerOptions server = ServerOptions.server().withDatabase();

    @Option(names = "--json", description = "for programs")
    private boolean json;

    @Override
    protected int work() throws IOException {
        Cluster cluster = server.cluster();
        List<SummedRule> rules;
        try (ShieldedServers servers = new ShieldedServers(cluster)) {
            rules = servers.list(warning -> terminal.fail("warning: " + warning));
        }
        Advice advice = Advice.of(kinds(cluster));
        String address = server.isGiven() ? cluster.toString() : "";
        if (json) {
            Map<String, Object> data = advice.toJson(address, server.loginArguments());
            data.put("rules", rules.stream().map(SummedRule::json).toList());
            terminal.println(Json.indented(data));
            return ExitCode.OK;
        }
        lines(advice, address).forEach(line -> terminal.println(VisibleText.of(line)));
        if (!rules.isEmpty()) {
            terminal.println("\nShielded already:\n" + SummedRule.table(rules));
        }
        return ExitCode.OK;
    }

    /** Asks all primaries. None may be left out, since it might have the sessions that a pattern covers. */
    private static List<KeyKind> kinds(Cluster cluster) throws IOException {
        try (ClusterClient client = new ClusterClient(cluster, PATIENCE)) {
            return client.atAll(primary -> KeyKind.allOf(primary.ask("SHIELD", "SUGGEST", "KINDS"))).stream()
                    .flatMap(List::stream)
                    .toList();
        }
    }

    private List<String> lines(Advice advice, String address) {
        List<String> lines = new ArrayList<>();
        if (!advice.suggestions().isEmpty()) {
            lines.addAll(table(advice.suggestions()));
            lines.addAll(List.of("", "If your application can load these keys again, run:"));
            advice.suggestions().forEach(one -> lines.add("  " + one.command(address, server.loginArguments())));
        } else if (advice.loads() == 0) {
            lines.add("No SET has followed a miss yet, apart from shielded keys. Run your application, and ask again.");
        } else {
            lines.add("Nothing to suggest after " + Plural.of(advice.loads(), "load") + " of keys without a rule.");
            lines.add("A rule would gain nothing: where one is safe, duplicate loads and races are rare.");
        }
        if (advice.suggestions().isEmpty()) {
            lines.add("This covers only clients that read at a primary, not at replicas or with local-reads.");
        }
        if (!advice.leftOut().isEmpty()) {
            TextTable reasons = TextTable.ofWords();
            advice.leftOut().stream()
                    .limit(LEFT_OUT_MAX)
                    .forEach(one -> reasons.row("  " + one.keys().pattern(), one.reason()));
            lines.addAll(List.of("", "Not suggested:"));
            lines.addAll(reasons.lines());
            if (advice.leftOut().size() > LEFT_OUT_MAX) {
                lines.add("  and " + (advice.leftOut().size() - LEFT_OUT_MAX) + " more, see --json");
            }
        }
        return lines;
    }

    private static List<String> table(List<Suggestion> suggestions) {
        TextTable table = TextTable.ofNumbers("keys", "loads", "loaded twice", "SET after a delete", "longest load");
        for (Suggestion one : suggestions) {
            KeyKind keys = one.keys();
            table.row(
                    keys.pattern(),
                    figure(keys, KindCounter.LOADS, "about "),
                    figure(keys, KindCounter.DUPLICATE_LOADS, "at least "),
                    figure(keys, KindCounter.LATE_SETS, "at least "),
                    figure(keys, KindCounter.LONGEST_LOAD_MS, "") + " ms");
        }
        return table.lines();
    }

    /** @param ifSampled stands before a figure of a busy server */
    private static String figure(KeyKind keys, KindCounter sign, String ifSampled) {
        boolean isSampled = keys.count(KindCounter.SAMPLED) > 0 && keys.count(sign) > 0;
        return String.format(Locale.ROOT, "%s%,d", isSampled ? ifSampled : "", keys.count(sign));
    }
}
