package dev.torc.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PluralTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"0 | 0 keys | 0 copies", "1 | 1 key | 1 copy", "1001 | 1001 keys | 1,001 copies"})
    void onlyOneIsSingular(long count, String plain, String grouped) {
        assertThat(Plural.of(count, "key")).isEqualTo(plain);
        assertThat(Plural.grouped(count, "copy", "copies")).isEqualTo(grouped);
    }
}
