package dev.torc.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuotedWordsTest {
    @Test
    void blanksSeparateWords() {
        assertThat(QuotedWords.split("  GET \t key ")).containsExactly("GET", "key");
        assertThat(QuotedWords.split(" ")).isEmpty();
    }

    @Test
    void quotesKeepBlanksAndEmptyWords() {
        assertThat(QuotedWords.split("SET 'a b' \"\" 'it\\'s'")).containsExactly("SET", "a b", "", "it's");
    }

    @Test
    void escapesInDoubleQuotesStandForTheirBytes() {
        assertThat(QuotedWords.split("\"\\x00\\xff\\r\\n\\t\\\\\\\"\\q\"")).containsExactly("\0ÿ\r\n\t\\\"q");
        assertThat(QuotedWords.split("'\\x00'")).containsExactly("\\x00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET \"a", "GET 'a", "GET 'a'b"})
    void unbalancedQuotesAreRefused(String line) {
        assertThat(QuotedWords.split(line)).isNull();
    }
}
