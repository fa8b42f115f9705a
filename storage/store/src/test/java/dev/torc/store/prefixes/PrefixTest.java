package dev.torc.store.prefixes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefixTest {
    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            shop:cart:* shop:*
            app1:page:* app1:*
            celery celery
            :1:product:* :1:product:*
            oauth2client:* oauth2client:*
            oauth2client:alice oauth2client:*
            OAuth2AuthorizedClient::* OAuth2AuthorizedClient::*
            shop24de:page:* shop24de:*
            ec2metadata:* ec2metadata:*
            base64strings:* base64strings:*
            2fa:code:* 2fa:*
            i18n:de:* i18n:*
            productRecommendations::* productRecommendations::*
            7hG2kLm0Pq:* *
            kxq7mzpw:* *
            aBc7dEfa:* *
            ab3f:* *
            face1bad:* *
            alice1984:* *
            john2doe *
            john2doe@example.com:* *
            12:cart:* *
            """)
    void theFirstWordIsKeptUnlessItLooksLikeAnIdentifier(String name, String label) {
        assertThat(Prefix.firstWord(name)).isEqualTo(label);
    }

    @ParameterizedTest
    @CsvSource({"16, 8, 0", "16, 32, 0", "36, 8, 300", "36, 16, 10", "36, 32, 0"})
    void randomTokensWithDigitsSeldomPassForWords(int radix, int length, int maxPassing) {
        Random random = new Random(1);

        assertThat(Stream.generate(() -> random.ints(length, 0, radix)
                                .mapToObj(digit -> Integer.toString(digit, radix))
                                .collect(Collectors.joining()))
                        .filter(token -> token.matches(".*\\d.*[a-z].*"))
                        .limit(10_000)
                        .filter(token -> !Prefix.firstWord(token + ":*").equals(Prefix.REMAINDER))
                        .count())
                .isLessThanOrEqualTo(maxPassing);
    }
}
