package dev.torc.acceptance.versions;

import static dev.torc.acceptance.versions.Sample.ask;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Directories;
import dev.torc.peers.RespReply;
import dev.torc.server.RunningServer;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Everything that a release has written opens whole. {@link GoldenFilesWriter} had the real builds write the files. */
class GoldenFilesTest {
    /** The golden events keep their stamps as years pass. By default a server forgets stamps after a day. */
    private static final String[] REGION_US = {
        "regions \"eu=1 us=2\"",
        "region us",
        "region-deletes-seconds 1000000000",
        "region-replicate shared:*",
        "region-homes \"shared:list eu\""
    };

    @TempDir
    Path home;

    @ParameterizedTest
    @EnumSource
    void aJournalOpensAndGoesOn(Build build) throws IOException {
        Directories.copy(build.golden().resolve("appendonlydir"), home.resolve("appendonlydir"));
        try (RunningServer server = RunningServer.plain(home, "appendonly yes")) {
            verify(server, build);
            ask(server, "SET later 1");
        }
        try (RunningServer server = RunningServer.plain(home, "appendonly yes")) {
            verify(server, build);
            assertThat(ask(server, "GET later")).isEqualTo("1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDumpOpens(Build build) throws IOException {
        Files.copy(build.golden().resolve("dump.rdb"), home.resolve("dump.rdb"));
        try (RunningServer server = RunningServer.plain(home)) {
            verify(server, build);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SIXTH", "TODAY"})
    void provisionalValuesKeepTheirTtlsAndDeadlines(Build build) throws IOException {
        Directories.copy(build.golden().resolve("provisional"), home.resolve("appendonlydir"));
        try (RunningServer server = RunningServer.plain(home, "appendonly yes")) {
            List<String> keys = List.of("p:set", "p:renewed", "p:endless");
            assertThat(keys)
                    .map(key -> ask(server, "EXPIRETIME " + key))
                    .containsExactly("4000000600", "4000000900", "-1");
            ask(server, "CLIENT NO-TOUCH ON");
            assertThat(keys).map(key -> ask(server, "EXPIRETIME " + key)).containsOnly("4000000002");
        }
    }

    private static void verify(RunningServer server, Build build) throws IOException {
        ask(server, "SELECT 1");
        Sample.verify(server.client()::call, build.level);
        if (build.level >= Build.THIRD.level) {
            assertThat(ask(server, "KEYS page:*"))
                    .as("keys around a waiting pattern")
                    .isEqualTo("page:after");
        }
        ask(server, "SELECT 0");
        Sample.verify(server.client()::call, build.level);
        if (build.level >= Build.SECOND.level) {
            assertThat(ask(server, "XPENDING stream group")).isEqualTo("1 1-1 1-1 ann 1");
            assertThat(ask(server, "FCALL answer 0")).isEqualTo("42");
            verifyShared(server);
        }
        verifyDefinitions(server, build);
    }

    private static void verifyDefinitions(RunningServer server, Build build) {
        if (build.level >= Build.FOURTH.level) {
            assertThat(ask(server, "SHIELD LIST"))
                    .contains(
                            "product:* source stored within 2000 strict 0",
                            "report:* source stored within 500 strict 1");
        }
        if (build.level >= Build.FOURTH.level) {
            assertThat(ask(server, "FT._LIST DEFINITIONS"))
                    .isEqualTo("early PREFIX 1 doc: SCHEMA t TAG late PREFIX 1 doc: SCHEMA t TAG");
        }
    }

    private static void verifyShared(RunningServer server) {
        assertThat(ask(server, "MGET shared:text shared:count")).isEqualTo("v 7");
        assertThat(ask(server, "HGETALL shared:hash")).isEqualTo("f 1");
        assertThat(ask(server, "SMEMBERS shared:set")).isEqualTo("a");
        assertThat(ask(server, "ZSCORE shared:zset a")).isEqualTo("2.5");
        assertThat(ask(server, "LRANGE shared:list 0 -1")).isEqualTo("a b");
    }

    @ParameterizedTest
    @EnumSource(names = "STRINGS", mode = EnumSource.Mode.EXCLUDE)
    void aBackupIsRestored(Build build) throws Exception {
        try (RunningServer server = RunningServer.plain(home)) {
            TorcProcess.run(
                    home, Build.TODAY, "restore", "--from", build.golden() + "/backup", "--server", server.address());

            Sample.verify(server.client()::call, build.level);
            ask(server, "INVALIDATE TAG kept");
            assertThat(ask(server, "EXISTS tagged"))
                    .as("a key whose tag was invalidated")
                    .isEqualTo("0");
            if (build.level >= Build.THIRD.level) {
                assertThat(ask(server, "FCALL answer 0")).isEqualTo("42");
                verifyDefinitions(server, build);
                assertThat(ask(server, "AUTH shop secret")).isEqualTo("OK");
            }
        }
    }

    /** Older nodes read what today's write, so the bytes must be the same. */
    @ParameterizedTest
    @EnumSource(names = "STRINGS", mode = EnumSource.Mode.EXCLUDE)
    void theCoordinationTreeIsReadAndWrittenAlike(Build build) throws IOException {
        Path tree = build.golden().resolve("tree");
        Topology topology = TopologyFormat.decode(Files.readAllBytes(tree.resolve("topology")));
        Lease lease = Lease.decode(Files.readAllBytes(tree.resolve("lease")));
        Node node = Node.decode(Files.readAllBytes(tree.resolve("node")));
        SharedSettings settings = SharedSettings.decode(Files.readAllBytes(tree.resolve("settings")));

        assertThat(topology.shards()).hasSize(MixedCluster.SHARDS);
        assertThat(topology.nodes()).contains(node);
        assertThat(lease.primary()).isEqualTo(node.process());
        assertThat(tree.resolve("topology")).hasBinaryContent(TopologyFormat.encode(topology));
        assertThat(tree.resolve("lease")).hasBinaryContent(lease.encode());
        assertThat(tree.resolve("node")).hasBinaryContent(node.encode());
        assertThat(tree.resolve("settings")).hasBinaryContent(settings.encode());
    }

    /** Regions are upgraded one after the other, so the bytes must be the same. */
    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "FOURTH", "FIFTH", "SIXTH", "TODAY"})
    void eventsOfRegionsAreMergedAndWrittenAlike(Build build) throws Exception {
        try (RunningServer server = RunningServer.plain(home, REGION_US)) {
            ask(server, "MSET text Jello! gone stale");
            for (String line : Files.readAllLines(build.golden().resolve("region-events.txt"))) {
                String key = line.substring(0, line.indexOf(' '));
                String event = RespReply.latin1(HexFormat.of().parseHex(line.substring(key.length() + 1)));
                server.client().expect("REGION", "MERGE", key, event);
                String told = key.startsWith("shared:")
                        ? ask(server, "REGION EVENTS " + Slots.of(RespReply.bytes(key)) + " 0")
                        : "0 " + key + " " + ask(server, "REGION CHANGED " + key);
                assertThat(told).isEqualTo("0 " + key + " " + event);
            }
            verifyShared(server);
            assertThat(ask(server, "EXISTS text gone")).isEqualTo("1");
        }
        assertThat(RelayRecords.writtenBy(getClass().getClassLoader()))
                .isEqualTo(Files.readAllLines(build.golden().resolve("relay-records.txt")));
    }
}
