package dev.torc.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerAddressTest {
    @Test
    void onlyAnAnnouncedIpv6AddressMayLackItsBrackets() {
        ServerAddress.Host host = new ServerAddress.Host("2001:db8::1", 7000);
        assertThat(ServerAddress.Host.parse("[2001:db8::1]", 7000)).isEqualTo(host);
        assertThat(ServerAddress.Host.parseAnnounced("2001:db8::1:7000", 0)).isEqualTo(host);
        assertThat(ServerAddress.Host.parse("2001:db8::1:7000", 0)).isNull();
        assertThat(ServerAddress.Host.parseAnnounced("cache_1", 0)).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cache                                    | cache:6379
            my_cache.example:7000                    | my_cache.example:7000
            a:1, b:2                                 | a:1,b:2
            REDIS://a:1/                             | a:1
            redis://a/3                              | a:6379/3
            redis://u:p@a:1,b:2/3                    | a:1,b:2/3
            rediss://u:p@a:1,rediss://u:p@b:2        | a:1,b:2
            [::1]                                    | [::1]:6379
            redis://[fe80::1%25eth0]:7000            | [fe80::1%eth0]:7000
            ::1:7000                                 | [::1]:7000
            redis-sentinel://:p@a/my%20group         | a:26379/my group
            """)
    void anAddressIsShownWithoutItsLogin(String text, String shown) {
        assertThat(ServerAddress.parse(text)).hasToString(shown);
    }

    @Test
    void aLoginMayHaveAnyCharacter() {
        assertThat(ServerAddress.parse("rediss://an%3An:p+%25%C3%BC@/,:#?@host:1/2"))
                .isEqualTo(new ServerAddress(
                        List.of(new ServerAddress.Host("host", 1)), true, "an:n", "p+%ü@/,:#?", 2, null));
        assertThat(ServerAddress.parse("redis://:secret@host").user()).isNull();
        assertThat(ServerAddress.parse("redis://ann@host").password()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a:0",
                "a:65536",
                "a:1,",
                "[::1",
                "http://:secret@a",
                "redis://ann:secret",
                "redis://:secret@",
                "redis://:secret%@a",
                "redis://:secret@a/b",
                "redis://a?password=secret",
                "redis://:secret@a,redis://:other@b",
                "redis://a,rediss://b",
                "redis-sentinel://:secret@a"
            })
    void aWrongAddressIsRefusedWithoutItsPassword(String text) {
        assertThatThrownBy(() -> ServerAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("(expected: ")
                .hasMessageNotContaining("secret")
                .hasNoCause();
    }

    @Test
    void loginsAreHiddenInMessages() {
        assertThat(ServerAddress.withoutLogins("found '--to=redis://ann:se cr@t@host:1'"))
                .isEqualTo("found '--to=redis://***@host:1'");
        assertThat(ServerAddress.withoutLogins("unknown: --to=ann:secret@host")).isEqualTo("unknown: --to=***@host");
        assertThat(ServerAddress.withoutLogins("unknown: @file a:1")).isEqualTo("unknown: @file a:1");
        assertThat(new NodeAccess("secret", null, "ann").toString()).doesNotContain("secret");
    }
}
