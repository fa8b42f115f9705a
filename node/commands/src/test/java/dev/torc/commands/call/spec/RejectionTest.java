package dev.torc.commands.call.spec;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RejectionTest {
    private static final CommandTable<String> TABLE =
            CommandTable.<String>builder().registerRest("", _ -> true).build();

    @Test
    void quotesTheWordsOfAnUnknownCommand() {
        assertThat(Rejection.unknown(TABLE, Words.of("Foo"))).isEqualTo("ERR unknown command 'Foo'");
        assertThat(Rejection.unknown(TABLE, Words.of("foo", "a\r\nb", "", "c")))
                .isEqualTo("ERR unknown command 'foo', with args beginning with: 'a  b' '' 'c' ");
    }

    @Test
    void quotesAtMost128BytesAndNothingAfterAZero() {
        String longWord = "x".repeat(200);
        assertThat(Rejection.unknown(TABLE, Words.of(longWord, "a\0b", longWord, "c")))
                .isEqualTo("ERR unknown command '" + "x".repeat(128) + "', with args beginning with: 'a' '"
                        + "x".repeat(124) + "' ");
    }

    @Test
    void saysWhatToDoInsteadOfMigrate() {
        CommandTable<String> withoutMigrate = CommandTable.<String>builder().build();
        assertThat(Rejection.unknown(withoutMigrate, Words.of("MIGRATE", "host", "6379", "key", "0", "1000")))
                .isEqualTo("ERR Torc sends no keys to other servers: there is no 'MIGRATE' "
                        + "(expected: torc sync, or DUMP here and RESTORE there)");
    }

    @ParameterizedTest
    @CsvSource({
        "TS.ADD, time series",
        "CF.ADD, cuckoo filters",
        "CMS.INCRBY, count-min sketches",
        "TOPK.LIST, top-k sketches",
        "TDIGEST.ADD, t-digests",
        "GRAPH.QUERY, graphs",
        "vSim, vector sets"
    })
    void namesTheModuleThatIsMissing(String command, String module) {
        assertThat(Rejection.unknown(TABLE, Words.of(command, "key")))
                .isEqualTo("ERR unknown command '" + command + "': Torc lacks the module for " + module
                        + " (it has JSON, Bloom filters and search, and loads no other modules)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"FT.SUGADD", "ft.alter", "_FT.DEBUG"})
    void namesWhatSearchHasInPlaceOfItsOtherCommands(String command) {
        assertThat(Rejection.unknown(TABLE, Words.of(command, "index")))
                .startsWith("ERR unknown command '" + command + "': Torc does not support this part of search")
                .contains("FT.SEARCH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JSON.NOSUCH", "BF.NOSUCH", "VERSION", "FT", "."})
    void blamesNoModuleForOtherNames(String command) {
        assertThat(Rejection.unknown(TABLE, Words.of(command))).isEqualTo("ERR unknown command '" + command + "'");
    }

    @Test
    void pointsToTheContainersHelp() {
        assertThat(Rejection.unknown(TABLE, Words.of("conFig", "no\nsuch", "x")))
                .isEqualTo("ERR unknown subcommand 'no such'. Try CONFIG HELP.");
    }

    @Test
    void namesTheSubcommandOfWrongArity() {
        CommandSpec spec = requireNonNull(TABLE.lookupFullName("config|get"));
        assertThat(spec.allowsArguments(2)).isFalse();
        assertThat(spec.allowsArguments(3)).isTrue();
        assertThat(Rejection.wrongArity(spec)).isEqualTo("ERR wrong number of arguments for 'config|get' command");
    }
}
