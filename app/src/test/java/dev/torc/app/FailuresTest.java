package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.terminal.CommandRunner;
import dev.torc.terminal.TerminalCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** A command tells a mistake of its user from a failure of its own. */
@Timeout(120)
class FailuresTest {
    private static final CommandLine LINE = TorcCommand.line();

    @Command(name = "broken")
    static final class Broken extends TerminalCommand {
        @Override
        protected int work() {
            throw new IllegalArgumentException("no way to redis://ann:secret@host", new IllegalStateException("a bug"));
        }
    }

    private static CommandRunner run(CommandLine line, String... arguments) {
        StringWriter err = new StringWriter();
        int exitCode = TorcCommand.execute(line.setErr(new PrintWriter(err)), arguments);
        return new CommandRunner(exitCode, "", err.toString());
    }

    @Test
    void anInternalExceptionIsAFailureOfTorcWithItsCause() {
        CommandRunner run = run(TorcCommand.line().addSubcommand(new Broken()), "broken");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .startsWith("torc broken: internal error")
                .contains("IllegalArgumentException: no way to redis://***@host", "Broken.work", "a bug")
                .doesNotContain("Usage", "--help", "secret");
    }

    @Test
    void aFailureOfCheckDoesNotLookLikeATornJournal() {
        assertThat(LINE.getSubcommands().get("check").getCommandSpec().exitCodeOnExecutionException())
                .isEqualTo(CheckCommand.NOT_CHECKED);
    }

    /** HOST is an address at which nothing listens. */
    @Large
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bench --server=HOST --connections=0 | --connections 0 (expected
            bench --server=HOST --poisson | --poisson (expected
            bench --server=HOST --keys=0 | keys 0 (expected
            bench --server=HOST --mix=nothing | request 'nothing' (expected
            bench --server=HOST --mix=get:x | weight 'x' (expected
            bench --server=HOST --distribution=odd | distribution 'odd'
            bench --server=HOST --value-size=x | 'x'
            bench --server=HOST --socket=DIR/socket | more than one server
            replay --server=HOST --batch=0 | --batch 0
            replay --server=HOST --ttl=x | 'x'
            replay --server=HOST --format=odd DIR/file | format 'odd' (expected
            replay --server=HOST --columns=odd DIR/file | 'odd' (expected
            backup --server=HOST --to=ftp://x | --to 'ftp://x' (expected
            restore --server=HOST --from=ftp://x | --from 'ftp://x' (expected
            cache policy prices --server=HOST --ttl=x | 'x' is not a duration
            relay --server=HOST --kafka=HOST --region=e/u | 'e/u' (expected
            relay --server=HOST --kafka=HOST --region=eu --mend-rate=x | --mend-rate x (expected
            follow DIR/file --server=HOST --database=x | a database's address (expected
            follow DIR/file --server=HOST --kafka=HOST | --topic-prefix is missing
            follow init | --database is missing
            manager --id=2 --managers=HOST --dir=DIR | manager id 2 (expected
            manager --id=1 --managers=x --dir=DIR | manager 'x' (expected
            manager --id=1 --managers=HOST --dir=DIR --cluster-name=a/b | cluster name 'a/b'
            manager --id=1 --managers=HOST --dir=DIR --zookeeper=, | no ZooKeeper server is named
            manager --id=1 --managers=HOST --dir=DIR --zookeeper=127.0.0.1:x | '127.0.0.1:x' (expected
            manager --id=1 --managers=HOST --dir=DIR --tls-keys=DIR/file | belong together
            proxy --port=PORT | --server, --cluster-managers or --pool
            proxy --port=PORT --pool=a=HOST --threads=0 | is too small
            proxy --port=PORT --pool=a=x | server, 'x' (expected
            proxy --port=PORT --cluster-managers=, | no ZooKeeper server is named
            proxy --bind=127.0.0.1 --port=65536 --pool=a=HOST | --port 65536 (expected
            kubernetes passwords --account=DIR --secret=http://HOST | begins with https://
            check DIR --databases=0 | --databases 0 (expected
            """)
    void aWrongOptionIsExplained(String words, String message, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("file"), "key\n");
        String port = Integer.toString(FreePort.find());

        CommandRunner run = run(
                TorcCommand.line(),
                words.replace("HOST", "127.0.0.1:PORT")
                        .replace("PORT", port)
                        .replace("DIR", directory.toString())
                        .split(" "));

        assertThat(run.err()).contains(message, "--help").doesNotContain("Exception");
        assertThat(run.exitCode()).isEqualTo(words.startsWith("check") ? CheckCommand.NOT_CHECKED : 2);
    }
}
