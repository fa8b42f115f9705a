package dev.torc.follow;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class KafkaOptionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --quiet                                       | or --kafka and --topic-prefix
            --kafka k:1                                   | --topic-prefix is missing
            --kafka k:1 --database postgresql://d/shop    | --database with --kafka
            --kafka k:1 --replay-seconds 10               | --replay-seconds with --kafka
            --topic-prefix shop                           | --topic-prefix without --kafka
            --database postgresql://d/shop --settle 250   | --settle without --kafka
            --assume-no-cascades                          | --assume-no-cascades without --kafka
            --kafka k:1 --topic-prefix shop.              | without a dot at the end
            --kafka k:1 --topic-prefix shop --settle -1   | --settle -1 (expected: 0 to
            """)
    void mixedAndMissingOptionsAreRefusedBeforeAnythingIsRead(String options, String error) {
        StringWriter errors = new StringWriter();
        CommandLine command = new CommandLine(new FollowCommand()).setErr(new PrintWriter(errors));
        assertThat(command.execute((options + " missing.yml").split(" ", -1))).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString().lines().findFirst().orElseThrow()).contains(error);
    }
}
