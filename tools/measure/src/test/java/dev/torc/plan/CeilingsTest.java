package dev.torc.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.torc.plan.Ceilings.Writes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CeilingsTest {
    private static final Path PAGE = Path.of("../../docs/benchmarks.md");
    private static final Path FILE = Path.of("src/main/resources/dev/torc/plan/ceilings.properties");

    /** {@code -Dtorc.docs=write} copies the page's figures into the file instead. */
    @Test
    void thePlanHasTheCeilingsThatTheBenchmarksState() throws IOException {
        String page = Files.readString(PAGE);
        String table = page.substring(page.indexOf("<!-- bench/report: bench/cores serial"));
        String expected =
                "# Requests a second. CeilingsTest copies them from bench/cores serial in docs/benchmarks.md.\n"
                        + "get=" + ceiling(table, "GET")
                        + "set-small=" + ceiling(table, set(Writes.SMALL_BYTES, "journal"))
                        + "set-large=" + ceiling(table, set(Writes.LARGE_BYTES, "journal"))
                        + "replicated-set-small=" + ceiling(table, set(Writes.SMALL_BYTES, "journal and replica"))
                        + "replicated-set-large=" + ceiling(table, set(Writes.LARGE_BYTES, "journal and replica"));
        if ("write".equals(System.getProperty("torc.docs"))) {
            Files.writeString(FILE, expected);
        }
        assertThat(Files.readString(FILE))
                .as("write it anew with ./torc test CeilingsTest -Dtorc.docs=write")
                .isEqualTo(expected);
    }

    @Test
    void aWriteTakesLongerWithItsValue() {
        Writes writes = new Writes(1 / 2.0, 1 / 21.0);

        assertThat(writes.seconds(0)).isCloseTo(2, within(1e-9));
        assertThat(writes.seconds(1_100)).isCloseTo(12, within(1e-9));
        assertThat(writes.seconds(10_000)).isCloseTo(105, within(1e-9));
    }

    private static String set(int valueBytes, String with) {
        return String.format(Locale.ROOT, "SET of %,d bytes, %s", valueBytes, with);
    }

    /** Returns the last cell of a load's row, as requests a second and with a line end. */
    private static String ceiling(String table, String load) {
        Matcher row = Pattern.compile("(?m)^\\| " + Pattern.quote(load) + " +\\|.* ([\\d,.]+) \\|$")
                .matcher(table);
        assertThat(row.find()).as("a row for %s", load).isTrue();
        return Math.round(Double.parseDouble(row.group(1).replace(",", "")) * 1e6) + "\n";
    }
}
