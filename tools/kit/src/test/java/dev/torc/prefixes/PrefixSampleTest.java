package dev.torc.prefixes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefixSampleTest {
    private final PrefixSample sample = new PrefixSample();
    private final Random random = new Random(1);

    private void add(String name) {
        sample.add(0, name.getBytes(ISO_8859_1), 100, 1);
    }

    private List<String> prefixes() {
        return sample.rows().stream().map(PrefixUsage::prefix).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            user:123 user:*
            user:17:profile user:*
            user:alice user:*
            cart:alice@example.com cart:*
            shop:cart:17 shop:cart:*
            products::7 products::*
            queue:default queue:*
            celery celery
            product17 product*
            app1:user:5 app1:user:*
            db0:user:5 db0:user:*
            user1234:name user*
            {user:17}:name {user:*
            {shop}:cart:17 {shop}:cart:*
            :1:product:17 :1:product:*
            :1:homepage :1:*
            :1:views.decorators.cache.cache_page..GET.5c1ab3f07e1d4c0a9b77d2e6f1a08c33.en-us :1:views.decorators.cache.cache_page.*
            celery-task-meta-123e4567-e89b-12d3-a456-426614174000 celery-task-meta-*
            views/products/17-2026/7a1156131a6928cb views/products/*
            商品:17 商品:*
            सत्र:1 सत्र:*
            oauth2client:1 oauth2client:*
            prod:oauth2client:7 prod:oauth2client:*
            prod:ec2:7 prod:ec2:*
            prod:2fa:code:7 prod:2fa:code:*
            prod:ec2 prod:*
            session:7hG2kLm0Pq:cart session:*
            shop24de:page:1 shop24de:page:*
            2fa:code:1 2fa:code:*
            GetUserByIdDTOCache::1 GetUserByIdDTOCache::*
            7hG2kLm0Pq:user.1 7hG2kLm0Pq:*
            12345 *
            '' *
            """)
    void aPrefixEndsBeforeTheIdentifier(String name, String prefix) {
        sample.add(0, name.getBytes(UTF_8), 100, 1);
        assertThat(prefixes()).containsExactly(prefix);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            session:HEX session:*
            session:UUID session:*
            session:BASE64 session:*
            session:URL64 session:*
            session:BINARY session:*
            session:WORD7WORD:cart session:*
            session:URL64:cart session:*
            session_UUID session_*
            SampleInstanceUUID SampleInstance*
            HEX:cart *
            UUID:cart *
            user:WORD:cart user:*
            user:WORD:post:NUMBER user:*
            userNUMBER:cart user*
            {WORD}:cart {*
            WORD *
            BINARY *
            """)
    void keysThatDifferInAnIdentifierShareOneRow(String pattern, String prefix) {
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = new byte[16];
            random.nextBytes(bytes);
            add(pattern.replace("HEX", HexFormat.of().formatHex(bytes))
                    .replace("UUID", UUID.nameUUIDFromBytes(bytes).toString())
                    .replace("WORD", word())
                    .replace("NUMBER", Integer.toString(i))
                    .replace("BASE64", Base64.getEncoder().encodeToString(bytes))
                    .replace("URL64", Base64.getUrlEncoder().encodeToString(bytes))
                    .replace("BINARY", "\0" + new String(bytes, ISO_8859_1)));
        }
        assertThat(sample.rows())
                .extracting(PrefixUsage::prefix, PrefixUsage::keys)
                .containsExactly(tuple(prefix, 5_000L));
    }

    @Test
    void serializedNamesOfAnyLengthShareOneRow() {
        for (int digits = 1; digits < 120; digits++) {
            String name = "user:" + "7".repeat(digits);
            add("\u00ac\u00ed\0\5t\0" + (char) name.length() + name);
        }
        assertThat(prefixes()).containsExactly("user:*");
    }

    @Test
    void aLatePrefixGetsItsRowAndTheOthersAreSummed() {
        for (int i = 0; i < 95_000; i++) {
            add(word() + ":" + i);
        }
        for (int i = 0; i < 5_000; i++) {
            add("real:" + i);
        }
        assertThat(sample.rows())
                .extracting(PrefixUsage::prefix, PrefixUsage::keys)
                .containsExactly(tuple("*", 95_000L), tuple("real:*", 5_000L));
        assertThat(sample.rowOfKey(0).apply("other:1".getBytes(UTF_8))).isEqualTo("*");
    }

    @Test
    void anApplicationKeepsItsSmallPrefixes() {
        for (int kind = 0; kind < 50; kind++) {
            String prefix = "shop:" + word() + ":";
            for (int i = 0; i < 20; i++) {
                add(prefix + i);
            }
        }
        assertThat(prefixes()).hasSize(50);
    }

    @Test
    void anyNameHasAPrintablePrefix() {
        String alphabet = "abcxyzABZ0179:::/.-_{}*\\ \0\33\u00c3\u00a4\u00ff";
        for (int i = 0; i < 20_000; i++) {
            StringBuilder name = new StringBuilder();
            random.ints(random.nextInt(i % 10 == 0 ? 300 : 20), 0, alphabet.length() - i % 2 * 5)
                    .forEach(at -> name.append(alphabet.charAt(at)));
            PrefixSample alone = new PrefixSample();
            alone.add(0, name.toString().getBytes(ISO_8859_1), 100, 1);
            String prefix = alone.rows().getFirst().prefix();
            assertThat(prefix).doesNotContainPattern("[\\p{Cntrl}\ufffd]");
            assertThat(name).startsWith(new String(prefix.replaceAll("\\*$", "").getBytes(UTF_8), ISO_8859_1));
        }
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        random.ints(7, 'g', 'z').forEach(word::appendCodePoint);
        return word.toString();
    }
}
