package dev.torc.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RedirectTest {
    @Test
    void everyFormOfAnAddressIsUnderstood() {
        assertThat(Redirect.parse("MOVED 16383 a.example:7000"))
                .isEqualTo(new Redirect(false, 16_383, "a.example", 7000));
        assertThat(Redirect.parse("ASK 0 ::1:7000")).isEqualTo(new Redirect(true, 0, "::1", 7000));
        assertThat(Redirect.parse("ASK 0 [::1]:7000")).isEqualTo(new Redirect(true, 0, "::1", 7000));
        assertThat(Redirect.parse("MOVED 5 :7000")).isEqualTo(new Redirect(false, 5, "", 7000));
        assertThat(Redirect.parse("MOVED 5 ?:7000")).isEqualTo(new Redirect(false, 5, "", 7000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"MOVED", "MOVED 16384 a:1", "MOVED -1 a:1", "MOVED 1 a:0", "ASK 1 a:65536", "ERR 1 a:1"})
    void anInvalidRedirectNamesNoNode(String error) {
        assertThat(Redirect.parse(error)).isNull();
    }
}
