package dev.torc.backup;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.objects.FolderStore;
import dev.torc.objects.ObjectStore;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.store.hashing.SlotSet;
import dev.torc.terminal.CommandRunner;
import dev.torc.terminal.ProgressLine;
import dev.torc.topology.Node;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a backup carries beside values, and what a restore does to a target that is in use. */
@Large
@SuppressWarnings("NullAway.Init")
class BackupContentsTest {
    @TempDir
    Path directory;

    private LocalServers servers;
    private Node source;
    private Node target;
    private String login = "";

    @BeforeEach
    void start() throws IOException {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        source = servers.start();
        target = servers.start();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static void run(Node node, String commands) throws IOException {
        try (NodeClient client = ACCESS.connect(node)) {
            for (String command : commands.split("; ")) {
                client.call(command.split(" "));
            }
        }
    }

    private CommandRunner backUp(String... more) {
        List<String> words =
                new ArrayList<>(List.of("--server", login + source.address(), "--to", directory + "/backups"));
        words.addAll(List.of(more));
        CommandRunner backup = CommandRunner.run(new BackupCommand(), words.toArray(String[]::new));
        assertThat(backup.exitCode()).as(backup.err()).isZero();
        return backup;
    }

    private CommandRunner restore(String... more) {
        List<String> words = new ArrayList<>(List.of("--from", directory + "/backups", "--server", target.address()));
        words.addAll(List.of(more));
        return CommandRunner.run(new RestoreCommand(), words.toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keep=1d", "--dump"})
    void restoredValuesLiveUntilTheirTagsAreInvalidated(String option) throws IOException {
        run(source, "SET page v TAGS 1 product; SADD cart a; TAG cart product; SET dead v TAGS 1 old");
        run(source, "INVALIDATE TAG old");
        backUp(option);
        run(target, "INVALIDATE TAG product; SET own v TAGS 1 old");

        CommandRunner restore = restore("--replace");
        assertThat(restore.exitCode()).as(restore.err()).isZero();
        assertThat(ask(target, "EXISTS", "page", "cart", "own")).isEqualTo("3");
        assertThat(ask(target, "EXISTS", "dead")).isEqualTo("0");
        run(target, "INVALIDATE TAG product");
        assertThat(ask(target, "EXISTS", "page", "cart")).isEqualTo("0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--keep=1d", "--dump"})
    void aTargetThatLacksADatabaseGetsNothing(String option) throws IOException {
        run(source, "SET a 1; SELECT 5; SET b 2");
        backUp(option);
        target = servers.start("databases 4");

        CommandRunner restore = restore();

        assertThat(restore.exitCode()).isOne();
        assertThat(restore.err()).contains("the target has no database 5 (databases in the target's configuration");
        assertThat(ask(target, "DBSIZE")).isEqualTo("0");
    }

    @Test
    void aLargeProvisionalValueKeepsItsTtlAndItsDeadline() throws IOException {
        run(source, "SHIELD ADD p:* WITHIN 600000; DEL p:1; SET p:1 " + "v".repeat(2 << 20) + " EXAT 4000000000");
        backUp();

        assertThat(restore().exitCode()).isZero();
        assertThat(ask(target, "EXPIRETIME", "p:1")).isEqualTo("4000000000");
        try (NodeClient tool = ACCESS.connect(target)) {
            tool.call("CLIENT", "NO-TOUCH", "ON");
            assertThat(tool.ask("TTL", "p:1").integer()).isBetween(1L, 600L);
        }
    }

    @Test
    void usersComeAlongButReplaceNone() throws IOException {
        run(source, "ACL SETUSER shop on >secret ~shop:* +get; ACL SETUSER both on >old ~* +@all");
        backUp();
        run(target, "ACL SETUSER both on >new ~* +@all");

        assertThat(restore("--no-users").out()).contains("Users left out: both, default, shop\n");
        assertThatThrownBy(() -> new NodeAccess("secret", null, "shop").connect(target))
                .hasMessageContaining("WRONGPASS");

        CommandRunner restore = restore();
        assertThat(restore.exitCode()).isZero();
        assertThat(restore.out()).contains("Users created: shop\n", "although the backup's differ: both\n");
        try (NodeClient shop = new NodeAccess("secret", null, "shop").connect(target);
                NodeClient both = new NodeAccess("new", null, "both").connect(target)) {
            assertThat(shop.call("GET", "shop:1").isNull()).isTrue();
            assertThatThrownBy(() -> shop.call("GET", "other")).hasMessageContaining("NOPERM");
            assertThatThrownBy(() -> both.call("AUTH", "both", "old")).hasMessageContaining("WRONGPASS");
        }
    }

    @Test
    void aNamedUserBacksUpAndRestoresAfterDefaultOff() throws IOException {
        run(source, "SET a 1");
        for (Node node : List.of(source, target)) {
            run(node, "ACL SETUSER admin on >secret ~* &* +@all; ACL SETUSER default off");
        }
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        backUp("--user", "admin", "--password-file", password.toString());

        CommandRunner restore = restore("--user", "admin", "--password-file", password.toString());
        assertThat(restore.exitCode()).as(restore.err()).isZero();
        try (NodeClient admin = new NodeAccess("secret", null, "admin").connect(target)) {
            assertThat(admin.call("GET", "a").text()).isEqualTo("1");
        }
    }

    @Test
    void theSourcesDefaultUserLocksNobodyOut() throws IOException {
        run(source, "ACL SETUSER admin on >secret ~* &* +@all; ACL SETUSER default off");
        login = "redis://admin:secret@";
        backUp();

        assertThat(restore().out()).contains("although the backup's differ: default\n");
        assertThat(ask(target, "PING")).isEqualTo("PONG");
        assertThat(manifest()).doesNotContain("secret");
    }

    private String manifest() throws IOException {
        try (Stream<Path> folders = Files.list(directory.resolve("backups"))) {
            return Files.readString(folders.findFirst().orElseThrow().resolve("MANIFEST"));
        }
    }

    @Test
    void redisIsSavedAsADump() throws IOException {
        try (RedisServer redis = RedisServer.start(
                Files.createDirectory(directory.resolve("redis")), "--repl-diskless-sync-delay", "0")) {
            source = ACCESS.node("127.0.0.1", redis.port());
            run(source, "RPUSH list a b");
            assertThat(backUp().out()).contains(": 1 key,", "Not saved: users");
        }
        assertThat(manifest()).startsWith("torc-backup 3\n").contains("file shard-1.rdb ");
        assertThat(restore().out()).startsWith("1 key written");
        assertThat(ask(target, "LLEN", "list")).isEqualTo("2");
    }

    @Test
    void redisGetsTheValuesAndTheLostTagsAreNamed() throws IOException {
        run(source, "SET page v TAGS 1 product; RPUSH list a b");
        backUp();
        try (RedisServer redis = RedisServer.start(Files.createDirectory(directory.resolve("redis")))) {
            target = ACCESS.node("127.0.0.1", redis.port());
            CommandRunner restore = restore();
            assertThat(restore.exitCode()).isZero();
            assertThat(restore.out()).startsWith("2 keys written").contains("1 key without its tags", "'page'");
            assertThat(ask(target, "EXISTS", "page", "list")).isEqualTo("2");
        }
    }

    @Test
    void onlyMissingKeysMakeARestoreFail() throws IOException {
        run(source, "SET a 1; ACL SETUSER ann on >secret");
        backUp();
        run(target, "ACL SETUSER default -acl");
        CommandRunner withoutUser = restore();
        assertThat(withoutUser.exitCode()).isZero();
        assertThat(withoutUser.out()).contains("Not copied: 1 user: ann");

        target = servers.start();
        run(target, "ACL SETUSER default resetkeys");
        assertThat(restore().exitCode()).isOne();
    }

    @Test
    void aUserWithFewRightsLearnsWhatTheBackupLacks() throws IOException {
        run(source, "SET a 1; ACL SETUSER narrow on >secret ~* +@all -acl");
        login = "redis://narrow:secret@";
        assertThat(backUp().out()).contains(": 1 key,", "Not saved: users, because this user may not run ACL LIST");
    }

    @Test
    void bothCommandsUseTls() throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        String trusted = "--tls-trusted=" + TestCertificates.shared().get("ca").certificateFile();
        int port = FreePort.find();
        Node plain = servers.start(
                "tls-port " + port,
                "tls-cert-file " + identity.certificateFile(),
                "tls-key-file " + identity.keyFile(),
                "tls-auth-clients no");
        source = ACCESS.node("127.0.0.1", port);
        target = source;
        run(plain, "SET a saved");
        backUp(trusted);
        run(plain, "DEL a");

        assertThat(restore(trusted).err()).isEmpty();
        assertThat(ask(plain, "GET", "a")).isEqualTo("saved");
    }

    @Test
    void aRestoreUndoesAWriteInAllRegions() throws IOException {
        source = servers.start("regions eu=1 us=2", "region eu", "region-replicate *");
        target = source;
        Node other = servers.start("regions eu=1 us=2", "region us", "region-replicate *");
        run(source, "SET k good");
        assertThat(backUp().out()).contains(": 1 key,");
        run(source, "SET k wrong");
        tell(other);
        assertThat(ask(other, "GET", "k")).isEqualTo("wrong");

        assertThat(restore("--replace").exitCode()).isZero();
        tell(other);
        assertThat(ask(other, "GET", "k")).isEqualTo("good");
    }

    @Test
    void aRestoredRegionRefusesALateValueWhoseTagItHadInvalidated() throws IOException {
        Node late = servers.start("regions eu=1 us=2", "region us", "region-replicate *");
        source = servers.start("regions eu=1 us=2", "region eu", "region-replicate *");
        target = servers.start("regions eu=1 us=2", "region eu", "region-replicate *");
        run(late, "SET k old TAGS 1 t");
        run(source, "INVALIDATE TAG t");
        backUp();

        assertThat(restore().exitCode()).isZero();
        source = late;
        tell(target);

        assertThat(ask(target, "EXISTS", "k")).isEqualTo("0");
        assertThat(ask(target, "INFO", "tags")).contains("tag_refused_values:1");
    }

    @Test
    void aRestoreHasTheTargetHearAgainWhatChangedSinceTheBackup() throws IOException {
        source = servers.start("regions eu=1 us=2", "region us");
        target = source;
        try (NodeClient node = ACCESS.connect(source)) {
            run(source, "SET k old");
            raiseMarks(node, "log 1 0:10:1000");
            backUp();
            raiseMarks(node, "log 1 0:20:2000");

            assertThat(restore("--replace").exitCode()).isZero();
            assertThat(node.call("REGION", "MARKS", "eu").item(2).text()).isEqualTo("log 1 0:10:1000");
        }
    }

    @Test
    void theTargetDoesNotVouchForKeysWhileTheyAreRestored() throws IOException {
        source = servers.start("regions eu=1 us=2", "region us");
        try (NodeClient node = ACCESS.connect(source)) {
            run(source, "SET k old");
            raiseMarks(node, "log 1 0:10:" + System.currentTimeMillis());
            ProgressLine quiet = new ProgressLine(new PrintWriter(Writer.nullWriter()), false);
            ObjectStore saved = new FolderStore(directory.resolve("saved"));
            new Backup(ACCESS, saved, false)
                    .take("test", () -> List.of(new Sources.Source("a", source, SlotSet.ALL)), quiet);
            List<String> atReads = new CopyOnWriteArrayList<>();
            ObjectStore watched = (ObjectStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (_, method, arguments) -> {
                        if (method.getName().equals("read")) {
                            atReads.add(freshness());
                        }
                        return method.invoke(saved, arguments);
                    });
            RestoreOptions options = new RestoreOptions();
            options.replaces = true;

            new Restore(watched, quiet).into(LocalServers.cluster(_ -> source), options);

            assertThat(atReads).startsWith("OK").endsWith("STALE");
            assertThat(freshness()).isEqualTo("OK");
        }
    }

    @Test
    void theTargetHasHeardNothingOfADatabaseThatTheBackupDidNotFollow() throws IOException {
        run(source, "SET k old");
        backUp();
        try (NodeClient node = ACCESS.connect(target)) {
            String token = node.call("REGION", "MARKS", "database:shop").item(0).text();
            node.call("REGION", "MARKS", "database:shop", "RAISE", token, "log 1 0:10:" + System.currentTimeMillis());

            assertThat(restore().exitCode()).isZero();

            assertThat(node.call("REGION", "MARKS", "database:shop").item(2).text())
                    .isEqualTo("log 1 0:0:0");
        }
    }

    /** Returns the first word of the source's reply to REGION FRESH. */
    private String freshness() throws IOException {
        try (NodeClient node = ACCESS.connect(source)) {
            return node.call("REGION", "FRESH", "3600000", "eu").text();
        } catch (RefusedException e) {
            return e.error().split(" ", -1)[0];
        }
    }

    private static void raiseMarks(NodeClient node, String marks) throws IOException {
        String token = node.call("REGION", "MARKS", "eu").item(0).text();
        node.call("REGION", "MARKS", "eu", "RAISE", token, marks);
    }

    private void tell(Node region) throws IOException {
        try (NodeClient from = ACCESS.connect(source);
                NodeClient to = ACCESS.connect(region)) {
            byte[] event = from.call("REGION", "CHANGED", "k").item(0).bytes();
            to.ask("REGION", "MERGE", "k", Objects.requireNonNull(event));
        }
    }

    @Test
    void keysThatTheTargetEvictsAreCounted() throws IOException {
        for (int i = 0; i < 100; i++) {
            ask(source, "SET", "key" + i, CachedRecords.noise(200_000, i));
        }
        backUp();
        run(target, "CONFIG SET maxmemory 10mb maxmemory-policy allkeys-lru");

        CommandRunner restore = restore();
        assertThat(restore.exitCode()).isOne();
        assertThat(restore.out()).contains("keys that the target has evicted");

        CommandRunner again = restore("--replace");
        assertThat(again.exitCode()).isOne();
        assertThat(again.out()).contains("keys that the target has evicted", "--accept-evictions");
        assertThat(restore("--replace", "--accept-evictions").exitCode()).isZero();
    }

    @Test
    void whatTheTargetRefusesIsNamedAndTheRestIsWritten() throws IOException {
        run(source, "SET open:1 v; SET closed:1 v; SET open:2 v");
        backUp();
        run(target, "ACL SETUSER narrow on nopass ~open:* +@all");
        Path password = Files.writeString(directory.resolve("password"), "any\n");

        CommandRunner restore = restore("--user", "narrow", "--password-file", password.toString());
        assertThat(restore.exitCode()).isNotZero();
        assertThat(restore.out()).startsWith("2 keys written");
        assertThat(restore.out()).contains("closed:1");
        assertThat(ask(target, "EXISTS", "open:1", "open:2")).isEqualTo("2");
    }
}
