package dev.torc.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.torc.peers.Large;
import dev.torc.terminal.CommandRunner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys are asked for at random, so the hit ratio that a cache of some size has is known. */
@Large
class PredictionTest {
    private static CommandRunner predict(String options) {
        String line = "--quiet --distribution uniform --drift 0 --scans 0 --value-size 4000 " + options;
        return CommandRunner.run(new ReplayCommand(), line.split(" "));
    }

    private static double hitRatio(CommandRunner run, String cache) {
        Matcher member = Pattern.compile("\"" + cache + "\":\\{\"hit_ratio\":([-0-9.eE]+)")
                .matcher(run.out());
        assertThat(member.find()).as(run.out() + run.err()).isTrue();
        return Double.parseDouble(member.group(1));
    }

    @Test
    void hitsAsOftenAsKeysFit() {
        CommandRunner run = predict("--json --ssd 10mb --keys 5000 -n 30000");
        assertThat(hitRatio(run, "without_ssd")).isCloseTo(0.05, within(0.01));
        assertThat(hitRatio(run, "with_ssd")).isBetween(0.38, 0.5);
    }

    @Test
    void estimatesALargeDriveFromASample() {
        CommandRunner run = predict("--json --ssd 200gb --maxmemory 205mb --keys 200000 -n 400000");
        assertThat(run.out()).contains("\"one_key_in\":50");
        assertThat(hitRatio(run, "without_ssd")).isCloseTo(0.24, within(0.05));
        assertThat(hitRatio(run, "with_ssd")).isCloseTo(1 - (1 - Math.exp(-2)) / 2, within(0.03));
    }

    @Test
    void valuesExpireByTheGivenRate() {
        assertThat(predict("--ssd 10mb --keys 10 -n 100 --ttl 1 --rate 0.5").out())
                .containsPattern("with 10 MB of SSD +0.00 %")
                .contains("did not fill");
    }

    @ParameterizedTest
    @CsvSource({
        "--maxmemory 1gb, --ssd with it",
        "--ssd 1kb, at least 3",
        "--ssd 1tb --maxmemory 1mb, a thousandth",
        "--ssd 1gb --maxmemory-policy noeviction, a policy that evicts"
    })
    void namesAWrongOption(String options, String message) {
        CommandRunner run = predict(options);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }
}
