package dev.torc.commands.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.execution.CommandGroups;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventNamesTest {
    @Test
    void everyCommandThatWritesToItsKeysHasEvents() {
        Stream<CommandSpec> commands = CommandGroups.all().table().all().stream()
                .flatMap(command -> Stream.concat(Stream.of(command), command.subcommands().stream()))
                .filter(command -> !command.hasSubcommands())
                .filter(CommandSpec::isWrite)
                .filter(command -> !command.keySpecs().isEmpty());
        assertThat(commands.filter(command -> !EventNames.knows(command)))
                .as("commands that need either an event line in their spec or a rule in EventNames")
                .isEmpty();
    }
}
