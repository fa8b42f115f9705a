package dev.torc.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.server.info.Totals;
import dev.torc.load.wire.ServerChannel;
import dev.torc.peers.Large;
import dev.torc.protocol.client.RespClient;
import dev.torc.protocol.client.RespValue;
import dev.torc.settings.Settings;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class RehearsalTest {
    @Test
    void aLineChoosesAndSeparatesCommands() {
        Line line = Line.parse("SET k \"a b\" ( NX | EX ( 1 | 2 ) | ) ; GET k");
        Placeholders blanks = new Placeholders(new Random(1), Play.read().scripts());

        assertThat(line.commands(_ -> 1, blanks))
                .containsExactly(List.of("SET", "k", "a b", "EX", "2"), List.of("GET", "k"));
        assertThat(line.commands(alternatives -> alternatives - 1, blanks))
                .containsExactly(List.of("SET", "k", "a b"), List.of("GET", "k"));
    }

    /** A rehearsal ignores its replies, so a mistake in the play would rehearse only an error. */
    @Test
    void theServerUnderstandsThePlayAndMeetsItsRareEvents(@TempDir Path folder) throws Exception {
        try (RealServer real = RealServer.start(folder, new WarmUp(false), "appendfsync no");
                Rehearsal rehearsal = new Rehearsal(real.address());
                RespClient client = real.connect()) {
            assertThat(rehearsal.play(9, () -> true)).isTrue();

            Totals totals = new Totals(real.server().state());
            assertThat(totals.commandsUsed()).hasSizeGreaterThan(150);
            assertThat(totals.commandsUsed())
                    .filteredOn(spec -> totals.failed(spec) >= totals.calls(spec))
                    .extracting(CommandSpec::fullName)
                    .as("commands that never succeeded")
                    .isEmpty();
            // Keys expire, and a replica gets its copy, on other threads.
            await().untilAsserted(() -> assertThat(info(client))
                    .filteredOn(line -> line.matches("(evicted_keys|expired_keys|rdb_saves|sync_full):.*"))
                    .hasSize(4)
                    .noneMatch(line -> line.endsWith(":0")));
            assertThat(info(client))
                    .filteredOn(line -> line.startsWith("errorstat_NOPERM"))
                    .isEmpty();
        }
    }

    private static List<String> info(RespClient client) throws IOException {
        return client.call("INFO", "everything").text().lines().toList();
    }

    @Test
    void aStageInAClusterServesAllKeys(@TempDir Path folder) throws Exception {
        FutureTask<String> errors = new FutureTask<>(() -> {
            try (Stage stage = new Stage(new Settings(folder.toString()), true)) {
                List<Entrance> entrances = stage.open();
                try (Rehearsal rehearsal = new Rehearsal(entrances);
                        ServerChannel channel = entrances.getFirst().connect();
                        RespClient client = new RespClient(
                                Channels.newInputStream(channel), Channels.newOutputStream(channel), channel)) {
                    rehearsal.play(4, () -> true);
                    return client.call("INFO", "cluster", "errorstats").text();
                }
            }
        });
        Thread.ofPlatform().group(new ThreadGroup("stage")).start(errors);

        assertThat(errors.get())
                .contains("cluster_enabled:1", "errorstat_WRONGTYPE")
                .doesNotContain("MOVED", "CROSSSLOT", "CLUSTERDOWN", "PARTIAL");
    }

    @Test
    void aServerWithTlsRehearsesItAndLeavesNoThread(@TempDir Path folder) throws Exception {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        Settings real = new Settings(folder.toString());
        real.load(
                "tls-port 1\ntls-cert-file %s\ntls-key-file %s\ntls-protocols \"TLSv1.2 TLSv1.3\""
                        .formatted(identity.certificateFile(), identity.keyFile()),
                _ -> "",
                _ -> false);
        FutureTask<Boolean> played = new FutureTask<>(() -> {
            try (Stage stage = new Stage(real, false)) {
                Entrance encrypted = stage.open().getLast();
                assertThat(encrypted.tls()).isNotNull();
                try (Rehearsal rehearsal = new Rehearsal(List.of(encrypted))) {
                    return rehearsal.play(4, () -> true);
                }
            }
        });
        ThreadGroup group = new ThreadGroup("stage");
        Thread player = Thread.ofPlatform().group(group).start(played);

        assertThat(played.get()).isTrue();
        player.join();
        assertThat(group.activeCount()).isZero();
    }

    @Test
    void eachScriptRunsToItsEnd(@TempDir Path folder) throws Exception {
        Play play = Play.read();
        Random random = new Random(1);
        Placeholders blanks = new Placeholders(random, play.scripts());
        try (RealServer real = RealServer.start(folder, new WarmUp(false), "");
                RespClient client = real.connect()) {
            for (Line line : play.first()) {
                client.call(line.commands(random::nextInt, blanks).getFirst().toArray(String[]::new));
            }
            List<RespValue> replies = new ArrayList<>();
            List<Line> lines = new ArrayList<>(play.round());
            lines.addAll(play.requests());
            for (Line line : lines) {
                List<String> words = line.commands(random::nextInt, blanks).getFirst();
                if (words.getFirst().matches("EVALSHA|FCALL.*") && words.get(1).matches("\\w{6,}")) {
                    client.send(words.toArray(String[]::new));
                    replies.add(client.receive());
                }
            }
            assertThat(replies)
                    .hasSizeGreaterThan(100)
                    .filteredOn(RespValue::isError)
                    .isEmpty();
        }
    }
}
