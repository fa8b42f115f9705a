package dev.torc.commands.call.spec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.execution.CommandGroups;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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

    /** Both Redis and Torc began with 1.0.0. */
    @Test
    void everyVersionHasExisted() throws IOException {
        String current =
                Files.readString(Path.of("../../.mvn/maven.config")).replaceFirst("(?s).*-Drevision=([0-9.]+).*", "$1");
        SpecReader.readAll().values().forEach(spec -> {
            CommandDocs docs = spec.docs();
            requireVersion(spec, docs.since(), docs.isExtension(), current);
            docs.history().forEach(change -> requireVersion(spec, change.version(), false, current));
            requireVersions(spec, docs.arguments(), current);
        });
    }

    private static void requireVersions(CommandSpec spec, List<CommandArgument> arguments, String current) {
        for (CommandArgument argument : arguments) {
            if (argument.since() instanceof String since) {
                requireVersion(spec, since, argument.isExtension(), current);
            }
            requireVersions(spec, argument.arguments(), current);
        }
    }

    private static void requireVersion(CommandSpec spec, String version, boolean isTorcs, String current) {
        assertThat(version).as("a version in " + spec).matches("[1-9]\\d*\\.\\d+\\.\\d+");
        if (isTorcs) {
            assertThat(Version.parse(version)).as("a version in " + spec).isLessThanOrEqualTo(Version.parse(current));
        }
    }

    @Test
    void anExtensionHasThePlainVersionOfTorc() {
        CommandDocs fetch = requireNonNull(TABLE.lookup("fetch")).docs();
        CommandDocs set = requireNonNull(TABLE.lookup("set")).docs();

        assertThat(List.of(fetch.since(), set.since())).containsOnly("1.0.0");
        assertThat(fetch.isExtension()).isTrue();
        assertThat(set.isExtension()).isFalse();
        assertThat(set.arguments())
                .filteredOn(CommandArgument::isExtension)
                .extracting(argument -> argument.name() + " " + argument.since())
                .containsExactly("keepflags 1.0.0", "fresh 1.0.0", "tags 1.0.0");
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
        String page = CommandsPage.of(CommandGroups.all().table());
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
