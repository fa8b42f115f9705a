package dev.torc.console.shell;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What COMMAND DOCS says, as a list that a command line can complete from. */
final class CommandDocs {
    private CommandDocs() {}

    /** Returns name, summary, group, version and syntax of each command and subcommand. */
    static List<Object> read(Commands commands) throws IOException {
        return described(checked(commands.askAny(words("COMMAND", "DOCS"))));
    }

    private static List<Object> described(RespValue named) throws IOException {
        List<Object> all = new ArrayList<>();
        List<RespValue> pairs = named.items();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            String name = pairs.get(i).text().replace('|', ' ').toUpperCase(Locale.ROOT);
            RespValue docs = pairs.get(i + 1);
            RespValue subcommands = docs.get("subcommands");
            if (subcommands != null) {
                all.addAll(described(subcommands));
                continue;
            }
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("name", name);
            for (String field : List.of("summary", "group", "since", "complexity")) {
                RespValue value = docs.get(field);
                if (value != null) {
                    data.put(field, value.text());
                }
            }
            RespValue arguments = docs.get("arguments");
            data.put(
                    "syntax",
                    arguments == null ? name : name + " " + String.join(" ", arguments.items(CommandDocs::syntax)));
            all.add(data);
        }
        return all;
    }

    private static String syntax(RespValue argument) throws IOException {
        RespValue token = argument.get("token");
        RespValue inner = argument.get("arguments");
        String type = text(argument, "type");
        String name = type.equals("pure-token")
                ? ""
                : inner == null
                        ? text(argument, "name")
                        : String.join(type.equals("oneof") ? " | " : " ", inner.items(CommandDocs::syntax));
        String once = ((token == null ? "" : token.text() + " ") + name).strip();
        RespValue given = argument.get("flags");
        List<String> flags = given == null ? List.of() : given.items(RespValue::text);
        if (flags.contains("multiple")) {
            once += " [" + (flags.contains("multiple_token") ? once : name) + " ...]";
        }
        return flags.contains("optional") ? "[" + once + "]" : once;
    }

    private static String text(RespValue of, String field) throws IOException {
        RespValue value = of.get(field);
        return value == null ? "" : value.text();
    }
}
