package dev.torc.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What the peers' COMMAND DOCS and COMMAND INFO show and Torc's do not must stand in {@code docs/differences.md}. */
@Large
class CommandGapsTest {
    private static final Set<String> LEFT_ASIDE = Set.of("module", "array");

    /** @param keys the first and the last key, and the step between keys */
    private record Facts(String arity, Set<String> flags, List<String> keys, Set<String> tokens) {}

    @Test
    void thePageNamesAllThatTorcLacks() throws IOException {
        Map<String, Facts> torc = facts(Servers.underTest());
        Map<String, Facts> redis = facts(Oracle.REDIS.start());
        Set<String> gaps = new TreeSet<>();
        redis.forEach((name, facts) -> compare(name, facts, torc, true, gaps));
        facts(Oracle.VALKEY.start())
                .forEach((name, facts) -> compare(name, facts, torc, !redis.containsKey(name), gaps));

        List<String> rows = Files.readAllLines(Servers.ROOT.resolve("docs/differences.md"));
        assertThat(gaps.stream().filter(gap -> rows.stream().noneMatch(row -> names(row, gap))))
                .as("differences that no row of the page names")
                .isEmpty();
    }

    /** A gap is a command and what it lacks. One row of a table has both, each in backticks. */
    private static boolean names(String row, String gap) {
        return row.startsWith("|")
                && List.of(gap.split(": ", -1)).stream().allMatch(part -> row.contains("`" + part + "`"));
    }

    /** @param decides whether this peer's arity, flags and key positions are the right ones */
    private static void compare(String name, Facts peer, Map<String, Facts> torc, boolean decides, Set<String> gaps) {
        String command = name.replace('|', ' ').toUpperCase(Locale.ROOT);
        Facts own = torc.get(name);
        if (own == null) {
            gaps.add(torc.containsKey(name.split("\\|", -1)[0]) ? command : command.split(" ", -1)[0]);
            return;
        }
        List<String> lacks = new ArrayList<>(peer.tokens);
        lacks.removeAll(own.tokens);
        if (decides) {
            peer.flags.stream().filter(flag -> !own.flags.contains(flag)).forEach(lacks::add);
            own.flags.stream().filter(flag -> !peer.flags.contains(flag)).forEach(lacks::add);
            lacks.addAll(peer.arity.equals(own.arity) ? List.of() : List.of("arity"));
            lacks.addAll(peer.keys.equals(own.keys) ? List.of() : List.of("keys"));
        }
        lacks.forEach(lack -> gaps.add(command + ": " + lack));
    }

    /** Asks a server about its commands and subcommands, and stops it. */
    private static Map<String, Facts> facts(ServerUnderTest server) throws IOException {
        try (server;
                RespConnection connection = new RespConnection(server.host(), server.port())) {
            Map<String, Facts> all = new HashMap<>();
            collect(connection, connection.expect("COMMAND", "DOCS"), all);
            return all;
        }
    }

    private static void collect(RespConnection connection, RespReply docs, Map<String, Facts> all) {
        for (List<RespReply> command : docs.entries()) {
            if (LEFT_ASIDE.contains(command.getLast().get("group").text())) {
                continue;
            }
            String name = command.getFirst().text();
            List<RespReply> info = connection
                    .expect("COMMAND", "INFO", name)
                    .items()
                    .getFirst()
                    .items();
            Set<String> tokens = new TreeSet<>();
            addTokens(command.getLast(), tokens);
            all.put(
                    name,
                    new Facts(
                            info.get(1).text(),
                            Set.copyOf(texts(info.get(2).items())),
                            texts(info.subList(3, 6)),
                            tokens));
            field(command.getLast(), "subcommands").forEach(inner -> collect(connection, inner, all));
        }
    }

    private static void addTokens(RespReply docs, Set<String> tokens) {
        field(docs, "token").forEach(token -> tokens.add(token.text().toUpperCase(Locale.ROOT)));
        field(docs, "arguments").forEach(arguments -> arguments.items().forEach(inner -> addTokens(inner, tokens)));
    }

    /** Returns the value of a field, or nothing if the map lacks it. */
    private static List<RespReply> field(RespReply map, String name) {
        return map.entries().stream()
                .filter(entry -> entry.getFirst().text().equals(name))
                .map(List::getLast)
                .toList();
    }

    private static List<String> texts(List<RespReply> replies) {
        return replies.stream().map(RespReply::text).toList();
    }
}
