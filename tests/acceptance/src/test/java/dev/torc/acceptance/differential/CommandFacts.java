package dev.torc.acceptance.differential;

import dev.torc.commands.call.spec.CommandArgument;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.peers.RespReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What replies of COMMAND must have in common. Prose is left out: it is Torc's own. Subcommands are sorted, since
 * Redis's order is that of a hash table with a random seed.
 */
final class CommandFacts {
    private static final int KEY_SPECS = 8;
    private static final int SUBCOMMANDS = 9;
    private static final Set<String> PROSE =
            Set.of("summary", "complexity", "history", "replaced_by", "notes", "display_text");

    /** Name and version of each argument that Torc adds to a command of Redis. */
    private static final List<List<String>> EXTENSIONS =
            CommandTable.<Boolean>builder().registerRest(true, _ -> true).build().all().stream()
                    .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
                    .flatMap(spec -> extensions(spec.docs().arguments()))
                    .toList();

    private CommandFacts() {}

    /** Returns what is compared of a reply to COMMAND or COMMAND INFO. */
    static RespReply ofInfos(RespReply reply) {
        return reply.withItems(reply.items().stream().map(CommandFacts::ofInfo).toList());
    }

    private static RespReply ofInfo(RespReply info) {
        if (info.items().size() <= SUBCOMMANDS) {
            return info;
        }
        List<RespReply> fields = new ArrayList<>(info.items());
        RespReply keySpecs = fields.get(KEY_SPECS);
        fields.set(
                KEY_SPECS,
                keySpecs.withItems(
                        keySpecs.items().stream().map(CommandFacts::facts).toList()));
        RespReply subcommands = fields.get(SUBCOMMANDS);
        fields.set(
                SUBCOMMANDS, subcommands.withItems(sorted(ofInfos(subcommands).items())));
        return info.withItems(fields);
    }

    private static List<RespReply> sorted(List<RespReply> infos) {
        return infos.stream().sorted(Comparator.comparing(RespReply::wire)).toList();
    }

    /** Returns what is compared of a reply to COMMAND DOCS. */
    static RespReply ofDocs(RespReply reply) {
        List<RespReply> entries = reply.entries().stream()
                .map(entry -> RespReply.aggregate('*', List.of(entry.getFirst(), ofDocsEntry(entry.getLast()))))
                .toList();
        return reply.withItems(sorted(entries));
    }

    private static RespReply ofDocsEntry(RespReply docs) {
        List<RespReply> fields = new ArrayList<>();
        for (List<RespReply> field : facts(docs).entries()) {
            fields.add(field.getFirst());
            fields.add(
                    switch (field.getFirst().text()) {
                        case "subcommands" -> ofDocs(field.getLast());
                        case "arguments" -> ofArguments(field.getLast());
                        default -> field.getLast();
                    });
        }
        return docs.withItems(fields);
    }

    /** Without those that Redis does not have. */
    private static RespReply ofArguments(RespReply arguments) {
        return arguments.withItems(arguments.items().stream()
                .filter(argument -> !isTorcs(argument))
                .map(CommandFacts::ofDocsEntry)
                .toList());
    }

    private static boolean isTorcs(RespReply argument) {
        return EXTENSIONS.contains(argument.entries().stream()
                .filter(field -> field.getFirst().text().matches("name|since"))
                .map(field -> field.getLast().text())
                .toList());
    }

    private static Stream<List<String>> extensions(List<CommandArgument> arguments) {
        return arguments.stream()
                .flatMap(argument -> argument.isExtension()
                        ? Stream.of(List.of(argument.name(), String.valueOf(argument.since())))
                        : extensions(argument.arguments()));
    }

    private static RespReply facts(RespReply map) {
        return map.withItems(map.entries().stream()
                .filter(field -> !PROSE.contains(field.getFirst().text()))
                .flatMap(List::stream)
                .toList());
    }
}
