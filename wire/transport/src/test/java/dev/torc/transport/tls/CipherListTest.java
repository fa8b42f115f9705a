package dev.torc.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import dev.torc.transport.OpensslProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what lists select, and in which order, with {@code openssl ciphers}. */
class CipherListTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int LISTS = Integer.getInteger("torc.lists", 200);

    /** The words of OpenSSL's manual, and a few that it does not know. */
    private static final List<String> WORDS = List.of("""
            ALL COMPLEMENTOFALL COMPLEMENTOFDEFAULT HIGH MEDIUM LOW FIPS eNULL NULL aNULL kRSA aRSA RSA kDHE kEDH DH DHE
            EDH ADH kEECDH kECDHE ECDH ECDHE EECDH AECDH aDSS DSS aECDSA ECDSA TLSv1.2 TLSv1.0 TLSv1 SSLv3 AES128 AES256
            AES AESGCM AESCCM ARIA CAMELLIA CHACHA20 3DES RC4 SEED MD5 SHA1 SHA SHA256 SHA384 PSK SRP CBC EXPORT
            ECDHE-RSA-AES128-GCM-SHA256 ECDHE-ECDSA-CHACHA20-POLY1305 ECDHE-RSA-AES256-SHA384 DHE-RSA-AES128-SHA256
            AES256-SHA DES-CBC3-SHA aes128 GCM TLSv1.3 POLY1305""".split("\\s"));

    private static final List<String> KINDS =
            WORDS.stream().filter(word -> !word.contains("-")).toList();

    private static final List<String> JAVA = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384",
            "TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA");

    @TempDir
    private Path folder;

    /** Returns the standard names of the ciphers that OpenSSL selects, of the kinds that Java has. */
    private List<String> ofOpenssl(String list) throws IOException {
        return new OpensslProgram(folder)
                .run(List.of("ciphers", "-stdname", "--", list))
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .filter(name ->
                        name.matches("TLS_(ECDHE_ECDSA|ECDHE_RSA|DHE_RSA|RSA)_WITH_(AES_..._(GCM|CBC)|CHACHA20)_.*"))
                .toList();
    }

    /** Returns whether the list selects any. */
    private boolean compare(String list, List<String> all) throws IOException {
        List<String> expected = ofOpenssl(list);
        if (expected.isEmpty()) {
            assertThatThrownBy(() -> new CipherList(list, all), list).hasMessageStartingWith("tls-ciphers, ");
        } else {
            assertThat(new CipherList(list, all).suites()).as(list).isEqualTo(expected);
        }
        return !expected.isEmpty();
    }

    private List<String> all() throws IOException {
        return ofOpenssl("ALL").stream().sorted().toList();
    }

    @Large
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HIGH:!AES128",
                "HIGH:!SHA1:!SHA256:!SHA384",
                "EECDH+AESGCM",
                "DEFAULT:!MEDIUM",
                "DEFAULT@SECLEVEL=2",
                "TLSv1.2+FIPS:kRSA+FIPS:!eNULL:!aNULL",
                "HIGH+FIPS:CHACHA20",
                "AES128:DEFAULT",
                "ALL:-AES256:CHACHA20:AES256:+AESGCM",
                "AES128, AES256;CHACHA20 @STRENGTH"
            })
    void usualListsMeanWhatTheyMeanToOpenssl(String list) throws IOException {
        assertThat(compare(list, all())).isTrue();
    }

    @Large
    @Test
    void soDoesEachWord() throws IOException {
        List<String> all = all();
        for (String word : WORDS) {
            compare(word, all);
        }
    }

    @Large
    @Test
    void soDoRandomLists() throws IOException {
        Random random = new Random(SEED);
        List<String> all = all();
        int selecting = 0;
        for (int i = 0; i < LISTS; i++) {
            List<String> rules = new ArrayList<>(random.nextBoolean() ? List.of("DEFAULT") : List.of());
            for (int left = 1 + random.nextInt(8); left > 0; left--) {
                String words =
                        random.nextInt(4) == 0 ? pick(random, KINDS) + "+" + pick(random, KINDS) : pick(random, WORDS);
                String rule = pick(random, List.of("", "", "", "!", "-", "+")) + words;
                rules.add(random.nextInt(15) == 0 ? "@STRENGTH" : rule);
            }
            selecting += compare(String.join(":", rules), all) ? 1 : 0;
        }
        assertThat(selecting).isGreaterThan(LISTS / 2);
    }

    private static String pick(Random random, List<String> words) {
        return words.get(random.nextInt(words.size()));
    }

    @Large
    @Test
    void aListThatOnlyExcludesIsRefusedWithAdvice() throws IOException {
        assertThat(ofOpenssl("!SHA1:!SHA256:!SHA384")).isEmpty();
        assertThatThrownBy(() -> new CipherList("!SHA1:!SHA256:!SHA384", JAVA))
                .hasMessageContaining("begin with DEFAULT:");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HIGH:$",
                "HIGH:@x",
                "HIGH!AES128",
                "HIGH:!",
                "HIGH:!AES+AES256-SHA",
                "DEFAULT+AES",
                "SUITEB128:HIGH",
                "HIGH:@SECLEVEL=3",
                " "
            })
    void whatCannotBeFollowedIsRefused(String list) {
        assertThatThrownBy(() -> new CipherList(list, JAVA))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("tls-ciphers, .* \\(expected: .*\\)");
    }

    @Test
    void standardNamesAreKnownAsInNewerOpenssl() {
        assertThat(new CipherList(JAVA.get(2) + ":" + JAVA.get(1), JAVA).suites())
                .containsExactly(JAVA.get(2), JAVA.get(1));
    }

    @Test
    void tellsNamesFromKinds() {
        assertThat(new CipherList("HIGH:ECDHE-RSA-AES256-SHA384:ECDHE-RSA-AES256-SHA:!SHA1", JAVA).spelledOut())
                .containsExactly("TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384");
    }
}
