package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The memory limit of a server whose settings name none. */
class MemoryLimitTest {
    private static final long BYTES = 3L << 30;

    private static Settings start(String file) {
        Settings settings = new Settings("/");
        settings.load(file, path -> "", name -> false);
        settings.memory.limitByDefault(BYTES);
        return settings;
    }

    private static String shown(Settings settings, String name) {
        return settings.get(List.of(name)).getFirst().value();
    }

    @Test
    void itIsShownAndEvictsButIsNotWrittenToTheFile() {
        Settings settings = start("port 7000");
        assertThat(shown(settings, "maxmemory")).isEqualTo(Long.toString(BYTES));
        assertThat(shown(settings, "maxmemory-policy")).isEqualTo("volatile-cache");
        assertThat(settings.rewrite("port 7000")).doesNotContain("maxmemory");
    }

    @Test
    void noLimitIsNoLimitIfItIsSaid() {
        Settings settings = start("maxmemory 0");
        assertThat(shown(settings, "maxmemory")).isEqualTo("0");
        assertThat(shown(settings, "maxmemory-policy")).isEqualTo("noeviction");
        assertThat(settings.rewrite("").lines()).contains("maxmemory 0").doesNotContain("maxmemory-policy noeviction");
    }

    @Test
    void aPolicyThatIsGivenHoldsForTheLimitThatIsNot() {
        Settings settings = start("maxmemory-policy noeviction");
        assertThat(shown(settings, "maxmemory")).isEqualTo(Long.toString(BYTES));
        assertThat(shown(settings, "maxmemory-policy")).isEqualTo("noeviction");
        assertThat(settings.rewrite("").lines()).contains("maxmemory-policy noeviction");
    }

    /** With only the limit in it, the file would mean Redis's policy at the next start. */
    @Test
    void aLimitThatIsSetLaterIsWrittenWithThePolicyThatHolds() {
        Settings settings = start("");
        assertThat(settings.set(List.of("maxmemory", "1gb"), true)).isNull();
        assertThat(settings.rewrite("").lines()).contains("maxmemory 1gb", "maxmemory-policy volatile-cache");
    }
}
