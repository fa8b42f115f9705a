package dev.torc.store.prefixes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which names a reader without a login sees. */
class PublicWordsTest {
    private final PrefixReader reader = new PrefixReader();
    private final PrefixTotals sample = new PrefixTotals();

    private void add(String key, long bytes) {
        sample.of(reader.prefixOf(0, key.getBytes(UTF_8)))
                .saw(reader.keyBit(), bytes)
                .add(Figure.KEYS, 1)
                .add(Figure.BYTES, (double) bytes);
    }

    private static List<String> labels(PrefixTotals totals, Prefix... published) {
        return PrefixTotals.publicWords(totals.unmerged(), Set.of(published)).unmerged().stream()
                .map(row -> row.getKey().text())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            shop:cart:N shop:*
            shop:N:cart shop:*
            shop:appN:page:1 shop:*
            app1:page:N app1:*
            productN product*
            :1:product:N :1:product:*
            {user:N}:name {user:*
            oauth2client:N oauth2client:*
            OAuth2AuthorizedClient::N OAuth2AuthorizedClient::*
            xkcd:N xkcd:*
            2fa:code:N 2fa:*
            商品:N 商品:*
            12:cart:N *
            9f3a07c1:cart:N *
            """)
    void aFirstWordThatManyKeysShareIsPublic(String pattern, String label) {
        for (int i = 0; i < 30; i++) {
            add(pattern.replace("N", String.valueOf(i)), 100);
        }

        assertThat(labels(sample)).containsExactly(label);
    }

    @ParameterizedTest
    @CsvSource({"0, 36, 8", "10, 36, 8", "0, 36, 20"})
    void noTokenWithAFewKeysIsPublicHoweverOftenTheyAreSampled(int firstDigit, int radix, int length) {
        Random random = new Random(1);
        for (int i = 0; i < 500; i++) {
            String token = random.ints(length, firstDigit, radix)
                    .mapToObj(digit -> Integer.toString(digit, radix))
                    .collect(Collectors.joining());
            for (int use = 0; use < 60; use++) {
                add(token + ":" + use % 15, 100);
            }
        }
        PrefixTotals extrapolated = new PrefixTotals();
        extrapolated.addAll(sample, _ -> 10_000);

        assertThat(labels(extrapolated)).containsExactly(Prefix.REMAINDER);
    }

    @Test
    void aLargeQueueIsPublicAndStaysSoWhenItShrinks() {
        add("celery", 1 << 20);
        add("queue:mail", 1_000);

        assertThat(labels(sample)).containsExactlyInAnyOrder("celery", "*");
        assertThat(labels(sample, new Prefix(0, "queue:*"))).containsExactlyInAnyOrder("celery", "queue:*");
    }
}
