package dev.torc.search.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberTextTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "-0.5, -0.5",
        "1.7e18, 1700000000000000000",
        "1e19, 1e+19",
        "1700000000.123456, 1700000000.12",
        "1234567890123.5, 1.23456789012e+12",
        "999999999999.9, 1e+12",
        "0.99999999999999, 1",
        "0.0001, 0.0001",
        "-2.384185791015625e-7, -2.38418579102e-07",
        "-Infinity, -inf",
        "NaN, nan"
    })
    void writesNumbersLikeRedis(double number, String text) {
        assertThat(NumberText.brief(number)).isEqualTo(text);
    }

    @Test
    void theQuickRoundingIsExact() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 5_000; i++) {
            double number = random.nextDouble(-1, 1) * Math.pow(10, random.nextInt(-6, 12));
            assertThat(NumberText.brief(number)).isEqualTo(NumberText.significant(number, 12));
        }
    }
}
