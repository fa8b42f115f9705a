package dev.torc.follow.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.follow.TestPostgres;
import dev.torc.peers.Large;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A database in another encoding than UTF-8 can hold bytes that Unicode has no character for. */
@Large
class EncodingsTest {
    @ParameterizedTest
    @CsvSource({"WIN1252, 81, é€", "EUC_JP, a9a1, 日本"})
    void suchBytesCostATableOnlyIfARuleNeedsThem(String encoding, String bytes, String word) throws Exception {
        LocalPostgres postgres = TestPostgres.empty();
        postgres.run("CREATE DATABASE \"" + encoding + "\" ENCODING '" + encoding + "' TEMPLATE template0");
        Database database = Database.at(postgres.url().replaceFirst("postgres$", encoding), null);
        String odd = "convert_from('\\x" + bytes + "', '" + encoding + "')";
        String rules = "words: {keys: 'word:{" + word + "}'}\nothers: {keys: 'other:{id}'}";
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                Following following = new Following(postgres, rules)) {
            statement.execute("CREATE TABLE words (\"" + word + "\" text PRIMARY KEY, note text)");
            statement.execute("CREATE TABLE others (id int PRIMARY KEY); CREATE PUBLICATION cached FOR ALL TABLES");
            following.database = database;
            following.start();
            String[] keys = {"word:a" + word, "word:b", "other:1"};
            following.cache.set(keys);

            statement.execute("INSERT INTO words VALUES ('a" + word + "', " + odd + ")");
            following.catchUp();
            assertThat(following.cache.existing(keys)).containsExactly("word:b", "other:1");

            statement.execute("INSERT INTO words VALUES (" + odd + ")");
            following.catchUp();
            assertThat(following.cache.existing(keys)).containsExactly("other:1");
        }
    }
}
