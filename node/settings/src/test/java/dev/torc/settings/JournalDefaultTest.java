package dev.torc.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalDefaultTest {
    private static Settings start(String file) {
        Settings settings = new Settings("/");
        settings.load(file.replace(';', '\n'), _ -> "", _ -> false);
        settings.persistence.journalByDefault();
        return settings;
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "save 60 1, true",
        "appendonly no, false",
        "save \"\", false",
        "save \"\";appendonly yes, true"
    })
    void theJournalIsOnUnlessItOrAllSavingIsOff(String file, boolean isOn) {
        assertThat(start(file).persistence.appendOnly.isOn()).isEqualTo(isOn);
    }

    @ParameterizedTest
    @CsvSource({
        "'', appendonly, no",
        "'', save, ''",
        "save \"\", save, 60 1",
        "save \"\", appendonly, yes",
        "'', port, 7000"
    })
    void aRewrittenFileKeepsTheJournalAsItIs(String file, String name, String value) {
        Settings running = start(file);
        assertThat(running.set(List.of(name, value), true)).isNull();

        assertThat(start(running.rewrite(file)).persistence.appendOnly.isOn())
                .isEqualTo(running.persistence.appendOnly.isOn());
    }
}
