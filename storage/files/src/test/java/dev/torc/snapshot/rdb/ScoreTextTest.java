package dev.torc.snapshot.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.NativeBuffer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScoreTextTest {
    private static double parse(String text) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(text)) {
            return ScoreText.parse(bytes.address(), text.length());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0", "-0", "-0.0", ".5", "5.", "1e3", "9007199254740993", "-9223372036854775808", "4.9e-324"})
    void unusualNumbersGiveTheBitsOfTheJdk(String text) {
        assertThat(Double.toHexString(parse(text))).isEqualTo(Double.toHexString(Double.parseDouble(text)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", ".", "-.", "1.2.3", "1-", "--1", "x"})
    void otherTextsAreNoNumbers(String text) {
        assertThat(parse(text)).isNaN();
    }

    /** The middle of two doubles is where rounding is hardest. */
    @Test
    void decimalsAtAndBetweenDoublesAreRoundedCorrectly() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100_000; i++) {
            double near = random.nextDouble(-1, 1) * Math.pow(10, random.nextInt(-3, 19));
            BigDecimal exact = new BigDecimal(near).add(new BigDecimal(i % 2 == 0 ? 0 : Math.ulp(near) / 2));
            String text = exact.round(new MathContext(i % 3 == 0 ? random.nextInt(1, 20) : random.nextInt(16, 19)))
                    .toPlainString();
            assertThat(parse(text)).as(text).isEqualTo(Double.parseDouble(text));
        }
    }
}
