package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespReader;
import dev.torc.peers.RespReply;
import dev.torc.server.TestClient;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Slots;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary writes on after its replica has left it, and then follows that replica. */
@Large
class DivergedWritesTest {
    private static final int MEGABYTE = 1 << 20;

    @TempDir
    Path directory;

    private Node old;
    private Node next;

    @BeforeEach
    void start() throws IOException {
        old = new Node(directory, "old");
        next = new Node(directory, "next");
        next.follow(old);
        awaitTrue(next::isLinked);
    }

    @AfterEach
    void stop() throws IOException {
        old.close();
        next.close();
    }

    /** A value in one piece could be longer than an argument may be. */
    @Test
    void largeValuesAreSavedInPieces() throws IOException {
        part();
        try (TestClient client = old.connect()) {
            for (int i = 1; i <= 1_000; i++) {
                client.ask("xadd events " + i + "-0 field " + "v".repeat(2_000));
            }
        }
        old.ask("setrange text 1000000 end");
        old.ask("tag text blue");
        String digest = old.ask("debug digest");
        Path file = rejoin();
        next.ask("config set proto-max-bulk-len 1mb");
        replay(file);
        assertThat(next.ask("debug digest")).isEqualTo(digest);
        assertThat(next.ask("torc tags text blue")).isEqualTo(":1");
    }

    @Test
    void pipingTheFileChangesNothingThatTheNewPrimaryHas() throws IOException {
        old.ask("mset deleted 0 page:1 0");
        part();
        for (String command : List.of(
                "swapdb 0 1",
                "flushdb",
                "mset changed stale gone stale deleted 1",
                "del deleted",
                "invalidate match p*")) {
            assertThat(old.ask(command)).doesNotStartWith("-");
        }
        next.ask("mset changed newer deleted newer");
        Path file = rejoin();
        String prefix = file.getFileName().toString().replace('-', ':').replace(".resp", ":");
        String copy = prefix + "{" + Slots.tagFor(Slots.ofLatin1("gone")) + "}:gone";

        pipe(Files.readString(file, StandardCharsets.ISO_8859_1));

        assertThat(next.ask("get changed")).isEqualTo("newer");
        assertThat(next.ask("get deleted")).isEqualTo("newer");
        assertThat(next.ask("exists both page:1")).isEqualTo(":2");
        assertThat(next.ask("exists gone")).isEqualTo(":0");
        assertThat(next.ask("renamenx " + copy + " gone")).isEqualTo(":1");
        assertThat(next.ask("get gone")).isEqualTo("stale");
    }

    @Test
    void keysAndStringsCanBeReadInTheFile() throws IOException {
        part();
        old.ask("set greeting hello");
        assertThat(Files.readString(rejoin(), StandardCharsets.ISO_8859_1))
                .containsPattern("\r\nAPPLY\r\n.*\r\ndiverged:\\d+:\\{\\w+}:greeting\r\n")
                .endsWith("hello\r\n");
    }

    @Test
    void aPatternThatHasNotFinishedEndsOnlyItsOlderKeys() throws IOException {
        old.ask("mset page:1 a other b");
        part();
        old.server().state().keyspace().hold(Keyspace.Hold.HANDOVER, true); // no pattern's walk begins
        old.ask("set page:2 c");
        old.ask("invalidate match page:*");
        old.ask("set page:3 later");

        replay(rejoin());

        awaitTrue(() -> next.ask("exists page:1 page:2").equals(":0"));
        assertThat(next.ask("get page:3")).isEqualTo("later");
        assertThat(next.ask("get other")).isEqualTo("b");
    }

    @Test
    void aKeyIsSavedOnceHoweverOftenItChanged() throws IOException {
        try (TestClient client = old.connect()) {
            for (int i = 0; i < 1_000; i++) {
                client.ask("rpush list " + "x".repeat(1_000));
            }
        }
        part();
        try (TestClient client = old.connect()) {
            for (int i = 0; i < 200; i++) {
                client.ask("rpush list " + i);
            }
        }

        Path file = rejoin();

        assertThat(Files.size(file)).isLessThan(MEGABYTE);
        assertThat(old.info("diverged_writes_saved")).isEqualTo("200");
        replay(file);
        assertThat(next.ask("llen list")).isEqualTo(":1200");
    }

    @Test
    void keysFollowTheFlushesAndSwapsOfTheirDatabases() throws IOException {
        old.ask("mset flushed 1 again 1");
        part();
        for (String command : List.of(
                "set again 2",
                "flushdb",
                "set again 3",
                "set swapped 4",
                "swapdb 0 1",
                "set swapped 5",
                "set gone 6",
                "del gone")) {
            assertThat(old.ask(command)).doesNotStartWith("-");
        }
        String digest = old.ask("debug digest");

        replay(rejoin());

        assertThat(next.ask("debug digest")).isEqualTo(digest);
    }

    @Test
    void allKeysAreSavedIfTheNamesOfTheChangedOnesTakeTooMuchMemory() throws IOException {
        part();
        old.ask("debug populate 3400 " + "k".repeat(10_000));

        rejoin();

        assertThat(old.info("diverged_writes_saved"))
                .as("with the key that both had")
                .isEqualTo("3401");
    }

    @Test
    void theNewestTenFilesAreKept() throws IOException {
        for (int ms = 991; ms <= 1_002; ms++) {
            Files.createFile(old.home.resolve("diverged-" + ms + ".resp"));
        }
        Path renamed = Files.createFile(old.home.resolve("diverged-to-keep.resp"));
        part();
        old.ask("set lost 1");

        rejoin();

        assertThat(savedFiles()).hasSize(10).contains(old.home.resolve("diverged-994.resp"));
        assertThat(old.home.resolve("diverged-993.resp")).doesNotExist();
        assertThat(renamed).exists();
    }

    private void part() throws IOException {
        old.ask("set both 1");
        awaitTrue(() -> next.ask("get both").equals("1"));
        assertThat(next.ask("replicaof no one")).isEqualTo("+OK");
    }

    /** Lets the old primary follow, and returns a file that it has saved. */
    private Path rejoin() throws IOException {
        old.follow(next);
        awaitTrue(() -> old.isLinked() && old.digest() == next.digest());
        return savedFiles().getFirst();
    }

    private List<Path> savedFiles() throws IOException {
        try (var files = Files.list(old.home)) {
            return files.filter(file -> file.getFileName().toString().matches("diverged-\\d+\\.resp"))
                    .toList();
        }
    }

    /** Accepts every change in a file: runs the echoed commands, and stores the copies under their keys' names. */
    private void replay(Path file) throws IOException {
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(file));
        RespReader reader = new RespReader(in);
        StringBuilder requests = new StringBuilder();
        while (in.available() > 0) {
            List<String> words =
                    reader.next().items().stream().map(RespReply::text).toList();
            if (words.getFirst().equals("ECHO")) {
                requests.append(words.getLast()).append("\r\n");
                continue;
            }
            requests.append("*" + words.size() + "\r\n");
            for (String word : words) {
                String own = word.replaceFirst("^diverged:\\d+:\\{\\w+}:", "");
                requests.append("$" + own.length() + "\r\n" + own + "\r\n");
            }
        }
        pipe(requests.toString());
    }

    private void pipe(String requests) throws IOException {
        try (TestClient pipe = next.connect()) {
            pipe.send(requests + "select 0\r\nset replayed 1\r\n");
            awaitTrue(() -> next.ask("del replayed").equals(":1"));
        }
    }
}
