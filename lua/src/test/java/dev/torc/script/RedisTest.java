package dev.torc.script;

import static org.junit.jupiter.api.Assertions.assertAll;

import dev.torc.peers.Large;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Scripts reply as in redis-server, to the last digit and word. {@code -Dtorc.programs=10000} tries more random ones,
 * and {@code -Dtorc.seed=2} others.
 */
@Large
class RedisTest {
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final int PROGRAMS = Integer.getInteger("torc.programs", 300);

    private static Peers peers;

    @BeforeAll
    static void start(@TempDir Path directory) {
        peers = new Peers(directory);
    }

    @AfterAll
    static void stop() {
        if (peers != null) {
            peers.close();
        }
    }

    /** The file has a script a line; {@code \N} stands for a line break, and lines with "--" in front are headings. */
    @Test
    void writtenScripts() throws IOException {
        try (InputStream file = RedisTest.class.getResourceAsStream("scripts.txt")) {
            String all = new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.ISO_8859_1);
            assertAll(all.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("--"))
                    .map(line -> () -> peers.compare(line.replace("\\N", "\n"))));
        }
    }

    @Test
    void orderAndLengthOfTables() {
        random(RandomPrograms::tables);
    }

    @Test
    void numbersAsText() {
        random(RandomPrograms::numbers);
    }

    @Test
    void expressionsAndTheirErrors() {
        random(RandomPrograms::expression);
    }

    @Test
    void statements() {
        random(RandomPrograms::statements);
    }

    @Test
    void patterns() {
        random(RandomPrograms::pattern);
    }

    @Test
    void syntaxErrors() {
        random(RandomPrograms::broken);
    }

    private static void random(Function<RandomPrograms, String> kind) {
        System.out.println("RedisTest: -Dtorc.seed=" + SEED);
        RandomPrograms programs = new RandomPrograms(new Random(SEED));
        for (int i = 0; i < PROGRAMS; i++) {
            peers.compare(kind.apply(programs));
        }
    }
}
