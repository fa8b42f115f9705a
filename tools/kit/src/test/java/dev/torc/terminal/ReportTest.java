package dev.torc.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {
    @Test
    void columnsAreAligned() {
        assertThat(TextTable.ofNumbers("name", "n")
                        .row("a", "1,000")
                        .row("bcdef", "1")
                        .toString())
                .isEqualTo("""
                        name       n
                        a      1,000
                        bcdef      1
                        """);
    }

    @Test
    void jsonQuotesWhatItMust() {
        Json json = new Json()
                .put("text", "a\"b\\c\nd")
                .put("n", 5)
                .put("x", 0.5)
                .put("nan", Double.NaN)
                .put("o", new Json().put("i", 1));
        assertThat(json.toString())
                .isEqualTo("{\"text\":\"a\\\"b\\\\c\\u000ad\",\"n\":5,\"x\":0.5,\"nan\":null,\"o\":{\"i\":1}}");
    }

    @Test
    void indentedJsonHasALineForEachMemberButOneForAllNumbers() {
        Json json = new Json()
                .put("slots", List.of(0, 5))
                .put("names", List.of("a", new Json().put("up", true)))
                .put("none", List.of())
                .put("empty", new Json());
        assertThat(Json.indented(json)).isEqualTo("""
                {
                  "slots": [0, 5],
                  "names": [
                    "a",
                    {
                      "up": true
                    }
                  ],
                  "none": [],
                  "empty": {}
                }""");
    }

    @Test
    void theBarFillsUp() {
        assertThat(ProgressLine.bar(0)).isEqualTo("[>                       ]   0 %");
        assertThat(ProgressLine.bar(0.5)).isEqualTo("[============>           ]  50 %");
        assertThat(ProgressLine.bar(7)).isEqualTo("[========================] 100 %");
    }

    @Test
    void progressIsSilentInTheFirstTwoSecondsAndWhenToldToBe() {
        StringWriter out = new StringWriter();
        assertThat(new ProgressLine(new PrintWriter(out), true).due()).isFalse();
        assertThat(new ProgressLine(new PrintWriter(out), false).due()).isFalse();
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void aServiceLogsItsStatusOncePerMinuteAndNotWhileIdle() {
        StringWriter out = new StringWriter();
        ProgressLine line = new ProgressLine(new PrintWriter(out), true);
        long startNs = System.nanoTime();

        for (int second = 0; second < 600; second++) {
            line.showStatus("at " + second, "rows: " + Math.min(second, 70), startNs + second * 1_000_000_000L);
        }

        assertThat(out.toString().lines()).containsExactly("at 0", "at 60", "at 120");
    }
}
