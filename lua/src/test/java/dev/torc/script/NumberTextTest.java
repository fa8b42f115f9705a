package dev.torc.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.script.value.LuaString;
import dev.torc.script.value.NumberText;
import dev.torc.script.value.Values;
import java.math.BigDecimal;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quick ways between numbers and their texts give the same results as the general ones. */
class NumberTextTest {
    private final SplittableRandom random = new SplittableRandom(1);

    private static void assertWrittenAlike(double number) {
        for (int precision = 0; precision <= 18; precision++) {
            assertThat(NumberText.general(number, precision))
                    .as("%s with %d digits", number, precision)
                    .isEqualTo(NumberText.format(number, 'g', precision, false));
        }
    }

    @Test
    void numbersAroundPowersOfTenAreWrittenAlike() {
        for (int exponent = -6; exponent <= 19; exponent++) {
            double power = Double.parseDouble("1e" + exponent);
            for (double number :
                    new double[] {power, Math.nextUp(power), Math.nextDown(power), power - 0.5, power - 1}) {
                assertWrittenAlike(number);
                assertWrittenAlike(-number);
            }
        }
    }

    @Test
    void randomNumbersAndTiesAreWrittenAlike() {
        for (int i = 0; i < 3_000; i++) {
            assertWrittenAlike(Math.pow(10, random.nextDouble(-6, 19)));
            assertWrittenAlike(Math.scalb((double) (random.nextLong() >> random.nextInt(11, 64)), -random.nextInt(12)));
        }
    }

    @Test
    void decimalsAreReadAsJavaReadsThem() {
        for (int i = 0; i < 50_000; i++) {
            String text = BigDecimal.valueOf(random.nextLong() >> random.nextInt(64), random.nextInt(19))
                    .toPlainString();
            assertThat(Values.parse(LuaString.of(text))).as(text).isEqualTo(Double.valueOf(text));
        }
        assertThat(Double.toString(Values.parse(LuaString.of("-0")))).isEqualTo("-0.0");
        assertThat(Values.parse(LuaString.of("5."))).isEqualTo(5.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-", ".", "-.", "1..2", "1.2.", "--1", "1-"})
    void signsAndPointsAloneAreNoNumbers(String text) {
        assertThat(Values.parse(LuaString.of(text))).isNull();
    }
}
