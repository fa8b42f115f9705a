package dev.torc.sync;

import static dev.torc.nodes.LocalServers.ACCESS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.copy.Command;
import dev.torc.copy.DatabaseKey;
import dev.torc.copy.scan.KeyFetch;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandReplayerTest {
    @ParameterizedTest
    @CsvSource({
        "FT._CREATEIFNX i SCHEMA t TEXT, FT.CREATE i SCHEMA t TEXT",
        "_FT._DROPINDEXIFX i _FORCEKEEPDOCS, FT.DROPINDEX i",
        "ft._dropifx i, FT.DROPINDEX i",
        "FT._ALIASADDIFNX a i, FT.ALIASADD a i"
    })
    void internalIndexCommandsBecomePublicOnes(String replicated, String expected) {
        Command command = new Command(0, List.of(NodeClient.words((Object[]) replicated.split(" "))), List.of());

        assertThat(ReplicatedIndexCommand.matches(command.name())).isTrue();
        assertThat(ReplicatedIndexCommand.translate(command).words())
                .map(word -> new String(word, UTF_8))
                .containsExactly(expected.split(" "));
    }

    @Large
    @Test
    void aCommandThatAFetchedValueContainsIsNotReplayedOverTheNextLink(@TempDir Path directory) throws IOException {
        try (SyncLab lab = new SyncLab(directory)) {
            RedisServer source = lab.start("redis7");
            lab.replicaOf(source, "redis7"); // offsets grow only with a replica
            RedisServer to = lab.start("redis7");
            source.command("INCR", "n");
            Job job = lab.job(source.port(), to.port());
            SlotMap map = job.from().map();
            Position beforeIncrement = new Position("history", 0, 0);
            try (NodeClient client = ACCESS.connect(map.primary(0));
                    KeyFetch fetch = new KeyFetch(client, true);
                    Copy copy = new Copy(
                            job, map.slotsOf(map.primary(0)), new Progress(1, 0), 0, beforeIncrement, _ -> {})) {
                copy.stale().add(new DatabaseKey(0, "n"));
                CommandReplayer first = new CommandReplayer(client, fetch, copy, 0);
                first.settle();
                first.end();
                CommandReplayer second = new CommandReplayer(client, fetch, copy, 0);
                second.settle();
                second.next(List.of(NodeClient.words("INCR", "n")), 1);
                second.settle();
            }
            assertThat(to.text("GET", "n")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SETEX k 5 v, true",
        "set k v nx px 5, true",
        "RESTORE k 5 v, true",
        "SET k EX, false",
        "SET k v PXAT 5, false",
        "RESTORE k 5 v ABSTTL, false"
    })
    void relativeExpiryTimesAreRecognised(String line, boolean isRelative) {
        List<byte[]> words = List.of(NodeClient.words((Object[]) line.split(" ", -1)));
        assertThat(new Command(0, words, List.of()).hasRelativeExpiry()).isEqualTo(isRelative);
    }
}
