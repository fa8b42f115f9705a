package dev.torc.app.cache;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ServerOptions;
import dev.torc.terminal.CommandGroup;
import dev.torc.terminal.Json;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code torc cache}: shows and sets the policies of caches. */
@Command(
        name = "cache",
        description = "Set a cache's TTLs for all Java clients.",
        subcommands = {CacheCommand.OfOne.class, CacheCommand.OfAll.class})
public final class CacheCommand extends CommandGroup {
    /** A command that talks to a server and prints policies. */
    abstract static class Showing extends TerminalCommand {
        @Mixin
        private ServerOptions server = ServerOptions.server().withDatabase();

        @Option(names = "--json", description = "for programs")
        private boolean json;

        @Override
        protected int work() throws IOException {
            try (ClusterClient client = new ClusterClient(server.cluster(), StoredPolicies.PATIENCE)) {
                Map<String, Policy> shown = run(new StoredPolicies(client));
                terminal.println(json ? json(shown) : text(shown));
                return ExitCode.OK;
            }
        }

        abstract Map<String, Policy> run(StoredPolicies policies) throws IOException;

        private static String json(Map<String, Policy> policies) {
            List<Object> list = new ArrayList<>();
            policies.forEach((cache, policy) -> list.add(policy.json(cache)));
            return Json.indented(list);
        }

        private static String text(Map<String, Policy> policies) {
            if (policies.isEmpty()) {
                return "No cache has a policy, so each service uses its own settings.";
            }
            TextTable table = TextTable.ofWords().row("cache", "ttl", "fresh", "near");
            policies.forEach((cache, policy) ->
                    table.row(cache, word(policy.expire()), word(policy.refresh()), word(policy.near())));
            return String.join(System.lineSeparator(), table.lines());
        }

        private static String word(@Nullable Object value) {
            return value == null ? "as in the code" : value.toString();
        }
    }

    /** {@code torc cache policy}: shows or changes one cache's policy. */
    @Command(
            name = "policy",
            description = "Show or change a cache's policy for all services.",
            footer = {
                "",
                "Java clients apply it within seconds, overriding their code. Options that were never"
                        + " set keep the value from",
                "the code. Examples:",
                "  torc cache policy prices --ttl 10m --fresh 8m --near 10000",
                "  torc cache policy prices --near 0                   turn off the near caches",
                "  torc cache policy prices --clear                    remove the policy"
            })
    static final class OfOne extends Showing {
        private static final Pattern NAME = Pattern.compile("[^\\s:*?\\[\\]{}\\\\]{1,200}");

        @Parameters(paramLabel = "NAME", description = "the cache's name")
        private String cache = "";

        @Option(names = "--ttl", paramLabel = "TIME", description = "time to live: 500ms, 30s, 10m, 8h or 7d")
        private @Nullable String ttl;

        @Option(
                names = "--fresh",
                paramLabel = "TIME",
                description = "reload in the background after this time, and serve the stale value meanwhile")
        private @Nullable String fresh;

        @Option(names = "--near", paramLabel = "N", description = "near cache size per process")
        private @Nullable Integer near;

        @Option(names = "--clear", description = "remove the existing policy first")
        private boolean clear;

        @Override
        Map<String, Policy> run(StoredPolicies policies) throws IOException {
            if (!NAME.matcher(cache).matches()) {
                throw terminal.wrongOption(
                        "'" + cache + "' (expected: a cache's name, which has none of space : * ? [ ] { } \\)");
            }
            try {
                Policy given = new Policy(ttl, fresh, near);
                Policy before = clear ? Policy.NONE : policies.get(cache);
                Policy after = new Policy(
                        ttl == null ? before.expire() : ttl,
                        fresh == null ? before.refresh() : fresh,
                        near == null ? before.near() : near);
                if (clear || !given.equals(Policy.NONE)) {
                    policies.set(cache, after);
                }
                return Map.of(cache, after);
            } catch (UsageException e) {
                throw terminal.wrongOption(cache + ": " + e.getMessage());
            }
        }
    }

    /** {@code torc cache list}: shows the policies of all caches. */
    @Command(
            name = "list",
            description = "List the caches that have a policy.",
            footer = {"", "This scans all keys, which takes a few seconds for millions."})
    static final class OfAll extends Showing {
        @Override
        Map<String, Policy> run(StoredPolicies policies) throws IOException {
            Map<String, Policy> shown = new LinkedHashMap<>();
            for (Map.Entry<String, String> one : policies.all().entrySet()) {
                try {
                    shown.put(one.getKey(), Policy.parse(one.getValue()));
                } catch (UsageException e) {
                    terminal.fail(one.getKey() + ": " + e.getMessage());
                }
            }
            return shown;
        }
    }
}
