package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Effort;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Which files {@code torc server} starts from, and whether their data fits. Closing a server here saves no snapshot,
 * like a crash.
 */
@Large
class NewestFilesTest extends PersistenceFixture {
    private static final String DEFAULTS = "";
    private static final String NO_JOURNAL = "appendonly no";
    private static final String CONFLICT = "may have the current data";
    private static final int MB = 1 << 20;

    private long derivedLimitBytes = 64 * MB;

    private TorcServer launch(String lines) throws IOException {
        Settings settings = new Settings(directory.toString());
        settings.load(
                "bind 127.0.0.1\nevent-loops 1\nenable-debug-command yes\nport " + FreePort.find() + "\n" + lines,
                _ -> "",
                _ -> true);
        settings.persistence.journalByDefault();
        settings.memory.limitByDefault(derivedLimitBytes);
        TorcServer server = new TorcServer(settings, RunningServer.COMMANDS, TorcServer.Surroundings.none());
        try {
            server.start();
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    /** Runs a server for some commands, and returns the last reply. */
    private String run(String lines, String... commands) throws IOException {
        try (TorcServer server = launch(lines);
                TestClient client = new TestClient(server.port())) {
            String reply = "";
            for (String command : commands) {
                reply = client.ask(command);
                assertThat(reply).as(command).doesNotStartWith("-");
            }
            return reply;
        }
    }

    private Path dump() {
        return directory.resolve("dump.rdb");
    }

    /** Leaves the files as a release without marks wrote them, with a journal that was last written at some time. */
    private void asEarlierRelease(Instant journalWritten) throws IOException {
        for (String name : journalFiles()) {
            if (name.startsWith("dump-")) {
                Files.delete(journal.resolve(name));
            } else {
                Files.setLastModifiedTime(journal.resolve(name), FileTime.from(journalWritten));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULTS, JOURNAL, NO_JOURNAL, "save \"\""})
    void changesAfterTheLastDumpSurviveWhateverTheNextSettings(String next) throws IOException {
        run(DEFAULTS, "mset deleted 1 changed old", "save", "del deleted", "set changed new");

        assertThat(run(next, "exists deleted")).isEqualTo(":0");
        assertThat(run(next, "get changed")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {NO_JOURNAL, "save \"\""})
    void noJournalIsWrittenIfItOrAllSavingIsOff(String lines) throws IOException {
        run(lines, "set k v");

        assertThat(journal).doesNotExist();
    }

    @Test
    void aDirectoryWithOnlyADumpBeginsAJournal() throws IOException {
        run(NO_JOURNAL, "set k 1", "save");
        run(DEFAULTS, "incr k");

        assertThat(run(DEFAULTS, "get k")).isEqualTo("2");
    }

    @Test
    void aJournalWithoutADumpIsLoadedUnlessAllSavingIsOff() throws IOException {
        run(DEFAULTS, "set k 1");

        assertThat(run("save \"\"", "dbsize")).isEqualTo(":0");
        assertThat(run(NO_JOURNAL, "get k")).isEqualTo("1");
    }

    @Test
    void aDumpThatIsSavedWithoutTheJournalSupersedesIt() throws IOException {
        run(DEFAULTS, "set k 1");
        run(NO_JOURNAL, "incr k", "save");
        run(DEFAULTS, "incr k", "config set appendonly no", "incr k", "save");

        assertThat(run(JOURNAL, "get k")).isEqualTo("4");
    }

    @Test
    void aDumpSupersedesTheOldJournalWhileANewOneHasNoBase() throws IOException {
        run(
                DEFAULTS,
                "debug populate 100",
                "config set appendonly no",
                "set k new",
                "config set rdb-key-save-delay 10000000 appendonly yes",
                "config set auto-aof-rewrite-percentage 0 rdb-key-save-delay 2000",
                "save",
                "config set rdb-key-save-delay 10000000");

        assertThat(run(DEFAULTS, "get k")).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULTS, JOURNAL, NO_JOURNAL})
    void aDumpThatAnOperatorPutsBackIsNeitherIgnoredNorPreferred(String next) throws IOException {
        run(DEFAULTS, "set k backup", "save");
        byte[] backup = Files.readAllBytes(dump());
        run(DEFAULTS, "set k later", "save");
        Files.write(dump(), backup);

        assertThatThrownBy(() -> run(next)).hasMessageContainingAll(CONFLICT, "Move the journal's directory away");

        Files.move(journal, directory.resolve("away"));
        assertThat(run(next, "get k")).isEqualTo("backup");
    }

    @Test
    void aDumpOfAServerThatIgnoredTheJournalIsNotIgnoredInTurn() throws IOException {
        run(JOURNAL, "set k journal");
        asEarlierRelease(Instant.now().minusSeconds(60));
        run(NO_JOURNAL, "set k dump", "save");

        assertThatThrownBy(() -> run(JOURNAL)).hasMessageContaining(CONFLICT);
        assertThat(run(NO_JOURNAL, "get k")).isEqualTo("dump");
    }

    @Test
    void filesOfAnEarlierReleaseAreLoadedOnlyIfTheSettingsAndTimesLeaveNoDoubt() throws IOException {
        run(JOURNAL, "set k dump", "save", "set k journal");
        asEarlierRelease(Instant.now());
        assertThatThrownBy(() -> run(DEFAULTS)).hasMessageContaining(CONFLICT);
        assertThatThrownBy(() -> run(NO_JOURNAL)).hasMessageContaining(CONFLICT);

        asEarlierRelease(Instant.now().minusSeconds(60));
        assertThat(run(NO_JOURNAL, "get k")).isEqualTo("dump");
        assertThat(run(JOURNAL, "get k")).isEqualTo("journal");
        assertThat(run(DEFAULTS, "get k")).isEqualTo("journal");
    }

    @Test
    void aSecondServerNeedsFilesOfItsOwn() throws IOException {
        String otherDump = NO_JOURNAL + "\ndbfilename other.rdb";
        try (TorcServer first = launch(DEFAULTS);
                TestClient client = new TestClient(first.port())) {
            client.ask("set k first");
            for (String lines : List.of(DEFAULTS, NO_JOURNAL)) {
                assertThatThrownBy(() -> run(lines)).hasMessageContaining("Give each server its own dir");
            }
            assertThat(run("save \"\"", "dbsize")).isEqualTo(":0");
            run(otherDump, "set k second", "save");
            client.ask("append k !");
        }

        assertThat(run(otherDump, "get k")).isEqualTo("second");
        assertThat(run(DEFAULTS, "get k")).isEqualTo("first!");
    }

    @Test
    void aJournalThatCannotBeWrittenStopsTheStart() throws IOException {
        Files.createFile(journal); // unlike permissions, this also stops root

        assertThatThrownBy(() -> run(DEFAULTS)).hasMessageContainingAll("cannot be written", "writable directory");
    }

    static List<String> persistence() {
        return Effort.of(List.of(DEFAULTS), List.of(DEFAULTS, NO_JOURNAL));
    }

    @ParameterizedTest
    @MethodSource("persistence")
    void dataBeyondTheDerivedLimitIsRefusedAndKept(String lines) throws IOException {
        run(lines, "debug populate 12000 key 1000", lines.isEmpty() ? "ping" : "save");
        derivedLimitBytes = 4 * MB;

        for (String next : List.of(lines, DEFAULTS)) {
            assertThatThrownBy(() -> run(next + "\ncompression no"))
                    .hasMessageMatching("the stored data needs 1[2-4] MB, but there is room for only 4 MB.*");
        }
        assertThat(run(lines + "\nmaxmemory 15mb", "dbsize")).isEqualTo(":12000");
        assertThat(run(lines, "dbsize")).as("compressed").isEqualTo(":12000");
    }

    @Test
    void valuesThatAnSsdCannotTakeAreRefusedToo() throws IOException {
        run(NO_JOURNAL, "debug populate 60000 key 200", "save");
        derivedLimitBytes = 4 * MB;

        assertThatThrownBy(() -> run(ssd() + "\ncompression no")).hasMessageStartingWith("the stored data needs");
    }

    private String ssd() throws IOException {
        return "ssd-dir " + Files.createDirectories(directory.resolve("ssd")) + "\nssd-size 4mb";
    }

    @ParameterizedTest
    @ValueSource(strings = {"maxmemory 4mb\nmaxmemory-policy allkeys-lru", "maxmemory-policy noeviction"})
    void aChosenLimitOrAPolicyThatEvictsNothingNeedsNoRefusal(String lines) throws IOException {
        run(NO_JOURNAL, "debug populate 12000 key 1000", "save");
        derivedLimitBytes = 4 * MB;

        assertThat(run(lines, "ping")).isEqualTo("+PONG");
    }

    @ParameterizedTest
    @MethodSource("persistence")
    void aFullCacheRestartsOnItsOwnData(String lines) throws IOException {
        fillAndRestart(lines + "\ncompression no");
    }

    @ParameterizedTest
    @MethodSource("persistence")
    void aFullCacheRestartsWithItsSsd(String lines) throws IOException {
        fillAndRestart(lines + "\ncompression no\n" + ssd());
    }

    @ParameterizedTest
    @MethodSource("persistence")
    void aFullCacheRestartsWithCompression(String lines) throws IOException {
        fillAndRestart(lines);
    }

    private void fillAndRestart(String lines) throws IOException {
        derivedLimitBytes = 4 * MB;
        for (int round = 0; round < 3; round++) {
            try (TorcServer server = launch(lines);
                    TestClient client = new TestClient(server.port())) {
                for (int batch = 0;
                        batch < 60 || batch < 600 && client.info("evicted_keys").equals("0");
                        batch++) {
                    String script =
                            "for i=1,500 do local k='%d:%d:'..i; local v=string.rep('x',i*2);".formatted(round, batch)
                                    + " if i%2==0 then redis.call('set',k,v) else"
                                    + " redis.call('hset',k,'a',v,'b',i); redis.call('expire',k,9999) end end";
                    assertThat(client.ask("eval \"" + script + "\" 0")).doesNotStartWith("-");
                }
                assertThat(client.info("evicted_keys")).isNotEqualTo("0");
                client.ask("save");
            }
        }
    }
}
