package dev.torc.commands.feature.survey;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.KindCounter;
import dev.torc.protocol.text.Glob;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KindTreeTest {
    private final KindTree tree = new KindTree();
    private final Random random = new Random(1);

    private void add(byte[] name) {
        try (NativeBuffer key = NativeBuffer.confined(name.length + 1)) {
            for (int i = 0; i < name.length; i++) {
                Memory.putByte(key.address() + i, name[i]);
            }
            tree.of(key.address(), name.length).add(KindCounter.LOADS, 1);
        }
    }

    private void add(String name) {
        add(name.getBytes(UTF_8));
    }

    private List<String> patterns() {
        return tree.list().stream().map(KeyKind::pattern).toList();
    }

    private long loadsOf(String pattern) {
        return tree.list().stream()
                .filter(kind -> kind.pattern().equals(pattern))
                .mapToLong(kind -> kind.count(KindCounter.LOADS))
                .sum();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            product:17 product:*[0-9]
            product17 product*[0-9]
            user:17:profile user:*:profile
            order_17_lock order_*_lock
            {user:17}:name {user:*}:name
            :1:product:17 :1:product:*[0-9]
            :1:views.decorators.cache.cache_page..GET.5c1ab3f07e1d4c0a9b77d2e6f1a08c33.d41d8cd98f00b204e9800998ecf8427e.en-us.UTC :1:views.decorators.cache.cache_page..GET.*.en-us.UTC
            :1:django.contrib.sessions.cachex8k2m1q0z7w3v5b9n4c6d8f0g2h4j6l8 :1:django.contrib.sessions.*
            laravel_database_laravel_cache:user:5 laravel_database_laravel_cache:user:*[0-9]
            products::17 products::*[0-9]
            getProductRecommendations::17 getProductRecommendations::*[0-9]
            views/products/17-20260101120000000000/7a1156131a6928cb0026877f8b749ac9 views/products/*
            page:123e4567-e89b-12d3-a456-426614174000:html page:*:html
            api:v2:i18n:de api:v2:i18n:de
            front front
            a*b?[c]\\:5 a\\*b\\?\\[c\\]\\\\:*[0-9]
            商品:17 商品:*[0-9]
            """)
    void identifiersBecomeStars(String name, String pattern) {
        add(name);
        assertThat(patterns()).containsExactly(pattern);
    }

    @Test
    void patternsHaveOnlyPrintableCharacters() {
        add("image:\u00ff\u0000\u0001".getBytes(ISO_8859_1));
        add("\u00ac\u00ed\u0000\u0005t\u0000\u0007user:17".getBytes(ISO_8859_1));
        add("title:\u001b[2J");
        add("name:\u202eabc");
        assertThat(patterns()).containsExactly("image:*", "???????user:*[0-9]", "title:*", "name:*");
    }

    @Test
    void nearlyAllUuidsAreOneKind() {
        for (int i = 0; i < 1_000; i++) {
            add("page:" + new UUID(random.nextLong(), random.nextLong()));
        }
        assertThat(loadsOf("page:*")).isGreaterThan(990);
    }

    @Test
    void manyWordsInOnePlaceAreIdentifiers() {
        for (int i = 0; i < 1_000; i++) {
            add("user:" + word() + ":profile");
        }
        assertThat(loadsOf("user:*:profile")).isEqualTo(1_000 - KindTree.WORDS_MAX);
    }

    @Test
    void urlsAndRawDigestsLeaveRoomForLaterKinds() {
        for (int i = 0; i < 10_000; i++) {
            add(":1:page:/" + word() + "/" + word() + "/" + word() + "/" + word());
            byte[] digest = new byte[16];
            random.nextBytes(digest);
            add(digest);
        }
        add(":1:product:17");
        add("user:5:name");
        assertThat(patterns()).hasSizeLessThan(KindTree.NODES_MAX).contains(":1:product:*[0-9]", "user:*:name");
    }

    @Test
    void aKindsPatternMatchesItsKeys() {
        String alphabet = "abcxyzABZ0179:::/.-_@*?[]\\ '\u0000\u00c3\u00a4\u00ff";
        for (int i = 0; i < 2_000; i++) {
            byte[] name = new byte[random.nextInt(i % 10 == 0 ? 300 : 20)];
            for (int at = 0; at < name.length; at++) {
                name[at] = (byte) alphabet.charAt(random.nextInt(alphabet.length() - i % 2 * 4));
            }
            KindTreeTest alone = new KindTreeTest();
            alone.add(name);
            String pattern = alone.patterns().getFirst();
            assertThat(Glob.matches(pattern.getBytes(UTF_8), name, false))
                    .as("%s matches %s", pattern, new String(name, ISO_8859_1))
                    .isTrue();
        }
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        random.ints(7, 'g', 'z').forEach(word::appendCodePoint);
        return word.toString();
    }
}
