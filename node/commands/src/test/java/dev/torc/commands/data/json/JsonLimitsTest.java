package dev.torc.commands.data.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class JsonLimitsTest {
    private static final String COSTLY = "$..*..*..*..x";

    @AutoClose
    private final JsonServer server = new JsonServer();

    @Test
    void theWorkLimitAppliesToAllArgumentsTogether() {
        server.send("JSON.SET k $ " + "[".repeat(60) + "]".repeat(60));

        assertThat(server.send("JSON.MGET " + "k ".repeat(100) + COSTLY)).contains("too much work");
        assertThat(server.send("JSON.GET k"
                        + IntStream.range(0, 100)
                                .mapToObj(i -> " " + COSTLY + i)
                                .collect(Collectors.joining())))
                .contains("too much work");
        assertThat(server.send("JSON.GET k " + COSTLY)).isEqualTo("[]");
    }

    @Test
    void anUnsupportedRegularExpressionHasAnErrorCode() {
        server.send("JSON.SET k $ [\"alice\"]");

        assertThat(server.send("JSON.GET k $[?(@=~\"(?-u)al\")]")).startsWith("-ERR regular expression with the flag");
    }

    @Test
    void aDumpOfRedis88IsRestored() {
        byte[] dump = HexFormat.of().parseHex("078145e25238df912c040504a1616101000c007cf546c6485cb589");

        assertThat(server.send("RESTORE k 0 " + new String(dump, ISO_8859_1))).isEqualTo("+OK");
        assertThat(server.send("JSON.GET k")).isEqualTo("{\"a\":1}");
    }
}
