package dev.torc.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Large;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries of JSON documents, and of a type without a text. */
@Large
class DocumentsTest extends WithShop {
    @BeforeAll
    static void fill() throws IOException {
        shop.ask("JSON.SET item:1 $ {\"n\":9007199254740993,\"at\":{\"city\":\"Thun\"}}");
        shop.ask("SET item:2 {\"n\":1}");
        shop.ask("BF.RESERVE item:seen 0.01 10000000"); // larger than a value that a query may read
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            select key, value from keys where type = 'ReJSON-RL' => item:1 {"n":9007199254740993,"at":{"city":"Thun"}}
            select json_value(value, '$.at.city') from keys where key = 'item:1' => Thun
            select key, n from "item:*" order by key => item:1 9007199254740993; item:2 1
            select type, value from keys where key like 'item:%' and bytes > 9000000 => MBbloom-- null
            select count(*), count(value) from keys where key like 'item:%' => 3 2
            """)
    void answers(String sql, String expected) throws SQLException {
        assertThat(shop.query("", sql)).isEqualTo(expected);
    }

    @Test
    void bytesAreThoseOfMemoryUsage() throws Exception {
        assertThat(shop.query("", "select bytes from keys where key = 'item:1'"))
                .isEqualTo(shop.ask("MEMORY USAGE item:1"));
    }

    @Test
    void aDocumentThatIsTooLargeIsNamed() throws IOException {
        shop.ask("JSON.SET large $ \"" + "x".repeat(9 << 20) + "\"");
        try {
            assertThatThrownBy(() -> shop.query("", "select value from keys where key = 'large'"))
                    .hasMessageContaining("the value of large has more than 8 MB");
        } finally {
            shop.ask("DEL large");
        }
    }
}
