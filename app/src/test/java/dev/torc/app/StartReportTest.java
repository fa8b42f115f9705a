package dev.torc.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

class StartReportTest {
    @TempDir
    Path directory;

    private String warning(String appendOnly) throws IOException {
        Settings settings = new Settings(directory.toString());
        settings.load("save \"\"\nappendonly " + appendOnly, _ -> "", _ -> true);
        return new StartReport(settings, NOPLogger.NOP_LOGGER).unreadJournal();
    }

    @Test
    void appendOnlyFilesThatAreNotLoadedAreNamed() throws IOException {
        assertThat(warning("no")).isEmpty();
        Path old = Files.createFile(directory.resolve("appendonly.aof"));
        assertThat(warning("no")).contains("Redis's append-only file in " + directory, "SAVE");
        Files.delete(old);

        Path journal = Files.createDirectories(directory.resolve("appendonlydir"));
        assertThat(warning("no")).isEmpty();
        Files.createFile(journal.resolve("appendonly.aof.manifest"));
        assertThat(warning("no")).contains("Redis's append-only file in " + journal);
        Files.createFile(journal.resolve("base-0000000000000000000.rdb"));
        assertThat(warning("no")).contains("The journal in " + journal, "appendonly yes");
        assertThat(warning("yes")).isEmpty();
    }

    @Test
    void filesOfRedisAreNamedUnderAnyNameUntilThereIsABase() throws IOException {
        Path renamed = Files.createFile(directory.resolve("cache.aof"));
        assertThat(warning("no")).contains("Redis's append-only file in " + directory, "only copy");
        assertThat(warning("yes")).contains("Redis's append-only file in " + directory);
        Files.delete(renamed);

        Path journal = Files.createDirectories(directory.resolve("appendonlydir"));
        Files.createFile(journal.resolve("cache.1.incr.aof"));
        assertThat(warning("yes")).contains("Redis's append-only file in " + journal);
        Files.createFile(journal.resolve("base-0000000000000000000.rdb"));
        assertThat(warning("yes")).isEmpty();
    }

    private StartReport report(String lines) {
        Settings settings = new Settings(directory.toString());
        settings.load(lines, _ -> "", _ -> true);
        return new StartReport(settings, NOPLogger.NOP_LOGGER);
    }

    @Test
    void saysWhatHappensWhenMemoryIsFullAndWhereDataGoes() throws IOException {
        assertThat(report("maxmemory 1gb").memory()).contains("writes are refused", "The process needs up to");
        assertThat(report("maxmemory 1gb\nmaxmemory-policy allkeys-lru").memory())
                .contains("keys are evicted");
        assertThat(report("save \"\"").data()).contains("in memory only");
        assertThat(report("appendonly yes").data())
                .contains("each change to " + directory, "snapshots to " + directory);
    }

    @Test
    void countsTheEventLoops() {
        assertThat(report("maxmemory 100mb\nevent-loops 1").memory()).contains("up to 320 MB with 1 event loop,");
        assertThat(report("maxmemory 100mb\nevent-loops 64").memory()).contains("up to 440 MB with 64 event loops,");
    }

    @Test
    void warnsOfALimitThatCannotBeMeant() {
        assertThat(report("maxmemory 600mb").tooLittleMemory(800L << 20)).contains("Lower maxmemory");
        assertThat(report("maxmemory 64").tooLittleMemory(800L << 20)).contains("for megabytes: 64mb");
        assertThat(report("maxmemory 64mb").tooLittleMemory(800L << 20)).isEmpty();
    }
}
