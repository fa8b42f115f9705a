package dev.torc.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import java.lang.foreign.Arena;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StringsTest {
    private final long at = Arena.global().allocate(64).address();

    private String keep(String text) {
        Text bytes = Text.of(text);
        int code = Strings.codeOf(bytes.address(), bytes.length());
        assertThat(code).as(text).isNegative();
        long behind = Strings.put(at, code);
        assertThat(behind - at).isEqualTo(Strings.codeSize(code));
        assertThat(Strings.code(at)).isEqualTo(code);
        Memory.putLong(behind, Long.parseLong(text));
        Memory.putByte(behind + Strings.length(code), 77); // not the number's any more
        int length = Strings.write(behind, code, at + 32);
        return Memory.toLatin1(at + 32, length);
    }

    @Test
    void integersComeBackAsTheyWere() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            long number = random.nextLong() >> random.nextInt(57);
            String text = Long.toString(number);
            if (text.length() > 1) {
                assertThat(keep(text)).isEqualTo(text);
            }
        }
        assertThat(keep(Long.toString(Long.MIN_VALUE))).isEqualTo(Long.toString(Long.MIN_VALUE));
        assertThat(keep(Long.toString(Long.MAX_VALUE))).isEqualTo(Long.toString(Long.MAX_VALUE));
    }

    /** A listpack takes 2, 3, 4, 5, 6 and 10 bytes for these. */
    @ParameterizedTest
    @CsvSource({"7, 2", "99, 2", "4095, 3", "-32768, 3", "8388607, 4", "2147483647, 5", "9223372036854775807, 9"})
    void integersTakeNoMoreThanInRedis(String text, int bytes) {
        Text string = Text.of(text);
        int code = Strings.codeOf(string.address(), string.length());
        assertThat(Strings.codeSize(code) + Strings.length(code)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"0", "1", "111", "112", "119", "120", "127", "128", "70000"})
    void lengthsAreNotTakenForNumbers(int length) {
        assertThat(Strings.put(at, length) - at).isEqualTo(Strings.codeSize(length));
        assertThat(Strings.code(at)).isEqualTo(length);
    }
}
