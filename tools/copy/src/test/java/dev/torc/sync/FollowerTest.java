package dev.torc.sync;

import static dev.torc.nodes.LocalServers.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowerTest {
    @Test
    void aCommandThatAFetchedValueContainsIsNotReplayedOverTheNextLink(@TempDir Path directory) throws IOException {
        try (SyncLab lab = new SyncLab(directory)) {
            RedisServer source = lab.start("redis7");
            lab.replicaOf(source, "redis7"); // offsets grow only with a replica
            RedisServer to = lab.start("redis7");
            source.command("INCR", "n");
            AskedOwners targets = new AskedOwners(ACCESS, "127.0.0.1", to.port());
            Set<DatabaseKey> stale = new HashSet<>(Set.of(new DatabaseKey(0, "n")));
            Filter all = new Filter(null, "");
            SourceSync.Job job = new SourceSync.Job(all, true, true, false, new Pace(0), directory, 1 << 20);
            try (NodeClient client = ACCESS.connect(new AskedOwners(ACCESS, "127.0.0.1", source.port())
                            .now()
                            .primary(0));
                    Target target = new Target(ACCESS, targets, failed -> stale.addAll(failed.keys()))) {
                Copy copy = new Copy(
                        job, target, new TargetKeys(ACCESS, targets, all, _ -> true), stale, new Progress(1, 0), 0);
                Position beforeIncrement = new Position("history", 0, 0);
                Follower first = new Follower(client, copy, 0);
                first.startAt(beforeIncrement, true);
                first.settle();
                first.end();

                Follower second = new Follower(client, copy, 0);
                second.startAt(beforeIncrement, true);
                second.settle();
                second.next(List.of(Target.ascii("INCR"), Target.ascii("n")), 1);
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
        List<byte[]> words =
                Arrays.stream(line.split(" ", -1)).map(Target::ascii).toList();
        assertThat(new Command(0, words, List.of()).hasRelativeExpiry()).isEqualTo(isRelative);
    }
}
