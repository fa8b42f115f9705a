package dev.torc.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.peers.Large;
import dev.torc.protocol.memcached.Verb;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Large
class BenchmarkCasesTest {
    /** All other groups have data commands. */
    private static final Set<String> OTHER_GROUPS = Set.of(
            "cluster",
            "connection",
            "memcached",
            "pubsub",
            "region",
            "scripting",
            "search",
            "server",
            "shield",
            "torc");

    /** Returns the commands, and their possible subcommands, that have a case or a reason for none. */
    private static Set<String> namedIn(String file) throws IOException {
        Set<String> named = new HashSet<>();
        for (String line : Files.readAllLines(Project.ROOT.resolve("bench/harness/" + file))) {
            String lower = line.toLowerCase(Locale.ROOT);
            if (line.startsWith("- ")) {
                named.addAll(List.of(lower.substring(2, lower.indexOf(':')).split(" ", -1)));
            } else if (!line.startsWith("#")) {
                for (String step : lower.split(" ; ", -1)) {
                    String[] words = (step + " ").split(" ", -1);
                    named.addAll(List.of(words[0], words[0] + "|" + words[1]));
                }
            }
        }
        return named;
    }

    @Test
    void everyMemcachedCommandHasACaseOrAReasonForNone() throws IOException {
        Set<String> named = namedIn("memcached.cases");
        assertThat(EnumSet.complementOf(EnumSet.of(Verb.UNKNOWN))).allMatch(verb -> named.contains(verb.word()));
    }

    @Test
    void everyDataCommandHasACaseOrAReasonForNone() throws IOException {
        Set<String> named = namedIn("commands.cases");
        List<String> dataCommands = CommandTable.<Boolean>builder().registerRest(true, _ -> true).build().all().stream()
                .filter(spec -> !OTHER_GROUPS.contains(spec.group()))
                .flatMap(spec -> spec.subcommands().isEmpty() ? Stream.of(spec) : spec.subcommands().stream())
                .map(CommandSpec::fullName)
                .filter(name -> !name.endsWith("|help"))
                .toList();

        assertThat(dataCommands).contains("get", "xinfo|stream");
        assertThat(dataCommands.stream().filter(name -> !named.contains(name)))
                .as("commands that bench/harness/commands.cases lacks")
                .isEmpty();
    }
}
