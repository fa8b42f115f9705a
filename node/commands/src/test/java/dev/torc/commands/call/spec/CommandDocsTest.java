package dev.torc.commands.call.spec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.execution.CommandFamilies;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CommandDocsTest {
    private static final CommandTable<String> TABLE =
            CommandTable.<String>builder().registerRest("", _ -> true).build();

    @Test
    void everyCommandIsDescribedInWordsOfOurs() {
        SpecReader.readAll().values().forEach(spec -> {
            CommandDocs docs = spec.docs();
            String replacement = docs.replacedBy();
            assertThat(docs.summary()).as("summary of " + spec).isNotBlank();
            assertThat(docs.since()).as("since of " + spec).matches("\\d+\\.\\d+\\.\\d+");
            assertThat(docs.history())
                    .as("history of " + spec)
                    .allSatisfy(change -> assertThat(change.text()).isNotBlank());
            assertThat(replacement == null || !replacement.isBlank())
                    .as("what replaces " + spec)
                    .isTrue();
        });
    }

    @Test
    void argumentsThatAreKeysHaveAKeySpec() {
        SpecReader.readAll()
                .values()
                .forEach(spec -> assertThat(spec.docs().arguments())
                        .as(spec.fullName())
                        .allSatisfy(argument -> assertThat(argument.keySpec())
                                .isLessThan(spec.keySpecs().size())));
    }

    @Test
    void readsNestedArguments() {
        CommandSpec set = requireNonNull(TABLE.lookup("set"));
        CommandArgument expiration = set.docs().arguments().getLast();
        assertThat(expiration.name()).isEqualTo("expiration");
        assertThat(expiration.isOptional()).isTrue();
        assertThat(expiration.arguments())
                .extracting(CommandArgument::token)
                .containsExactly("EX", "PX", "EXAT", "PXAT", "KEEPTTL");
        assertThat(set.docs().history()).hasSize(5);
    }

    /** {@code -Dtorc.docs.write=true} writes the page instead. */
    @Test
    void thePageOfAllCommandsIsCurrent() throws IOException {
        Path file = Path.of("../../docs/commands.md");
        String page = CommandsPage.of(CommandFamilies.all().table());
        if (Boolean.getBoolean("torc.docs.write")) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, page);
        }
        assertThat(file)
                .content()
                .as("write it anew with -Dtorc.docs.write=true")
                .isEqualTo(page);
    }
}
