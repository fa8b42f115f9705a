package dev.torc.sync;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.run;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.copy.Audit;
import dev.torc.copy.Definitions;
import dev.torc.copy.Losses;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.Forwarder;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What does not reach the target is counted and named, and all but users and scripts prevents a switch. */
@Large
@Timeout(180)
class LossesTest {
    private final SyncLab lab;

    LossesTest(@TempDir Path directory) {
        lab = new SyncLab(directory);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    private static String library(String name, int result) {
        return "#!lua name=" + name + "\nredis.register_function('" + name + "', function() return " + result + " end)";
    }

    @ParameterizedTest
    @ValueSource(strings = {"torc", "+psync", "-psync"})
    void functionsComeAlongAndFollow(String kind) throws IOException {
        int source = lab.port(kind.equals("torc") ? "torc" : "redis7");
        if (!kind.equals("torc")) {
            ask(source, "ACL", "SETUSER", "default", kind);
        }
        int target = lab.port("redis7");
        ask(source, "FUNCTION", "LOAD", library("changed", 1));
        ask(source, "FUNCTION", "LOAD", library("deleted", 1));
        lab.follow(source, target);
        assertThat(ask(target, "FCALL", "deleted", "0")).isEqualTo("1");

        ask(source, "FUNCTION", "LOAD", "REPLACE", library("changed", 2));
        ask(source, "FUNCTION", "DELETE", "deleted");
        soon().until(() -> ask(target, "FCALL", "changed", "0").equals("2")
                && ask(target, "FCALL", "deleted", "0").contains("not found"));
        assertThat(lab.messages).isEmpty();
    }

    @Test
    void checkComparesFunctionsAndAttributes() throws IOException {
        int one = lab.port("torc");
        int other = lab.port("torc");
        ask(one, "FUNCTION", "LOAD", library("lib", 1));
        ask(other, "INVALIDATE", "TAG", "so that the two number their invalidations differently");
        for (int port : new int[] {one, other}) {
            ask(port, "MSET", "same", "1", "tagged", "1");
            ask(port, "TAG", "same", "red");
            ask(port, "TAG", "tagged", "of " + port);
        }
        assertThat(run(one, other, "check"))
                .startsWith("1 ")
                .contains("library lib: missing at the target", "tagged: other tags", "2 keys compared, 2 differ");
    }

    @Test
    void aHashWhoseFieldGetsATimeGoesOnChangingAtRedis7() throws IOException {
        RedisServer source = lab.start("redis8");
        RedisServer target = lab.start("redis7");
        source.command("HSET", "h", "f", "old");
        lab.follow(source.port(), target.port());
        source.command("HSETEX", "h", "EX", "1000", "FIELDS", "1", "f", "new");
        soon().until(() -> target.text("HGET", "h", "f").equals("new"));
        soon().until(() -> lab.json().contains("\"field-ttls\":1"));

        source.command("HPERSIST", "h", "FIELDS", "1", "f");
        soon().until(() -> lab.json().contains("\"not_copied\":0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"torc", "redis8"})
    void aStreamArrivesWithoutItsIdempotentIdsIfOnlyThatLossIsAccepted(String kind) throws IOException {
        int source = lab.port(kind);
        int target = lab.port("redis7");
        ask(source, "XADD", "s", "IDMP", "producer", "first", "*", "f", "v");

        assertThat(run(source, target, "--switch=600", "--accept-loss=idempotent-ids"))
                .startsWith("0 ")
                .contains("1 stream without its idempotent ids: 's'")
                .doesNotContain("cannot store", "everything");
        assertThat(ask(target, "XLEN", "s")).isEqualTo("1");
    }

    @Test
    void aValueOfAnUnknownTypeTakesTheOldValueAway() throws IOException {
        RedisServer source = lab.start("redis8");
        RedisServer target = lab.start("redis7");
        source.command("SET", "a", "old");
        source.command("ARSET", "b", "0", "v");
        lab.follow(source.port(), target.port());
        source.command("RENAME", "b", "a");
        soon().until(() -> target.text("DBSIZE").equals("0"));
        soon().until(() -> lab.json().contains("\"types\":1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"torc", "+psync", "-psync"})
    void aKeyThatTheTargetRefusesIsNotCountedAsCopied(String kind) throws IOException {
        int source = lab.port(kind.equals("torc") ? "torc" : "redis7");
        if (!kind.equals("torc")) {
            ask(source, "ACL", "SETUSER", "default", kind);
        }
        int target = lab.port("redis7");
        ask(source, "MSET", "taken", "1", "refused:1", "1", "refused:2", "1");
        ask(target, "ACL", "SETUSER", "default", "resetkeys", "~taken");

        assertThat(run(source, target, "--once", "--accept-loss=refused"))
                .startsWith("0 ")
                .containsPattern("Stopped: .*  1 key copied.*, 2 not copied");
    }

    @Test
    void aKeyOfAnUnknownTypeIsNotCountedAsCopied() throws IOException {
        RedisServer source = lab.start("redis8");
        source.command("ARSET", "array", "0", "v");
        source.command("SET", "plain", "v");

        assertThat(run(source.port(), lab.port("torc"), "--once", "--json", "--accept-loss=types")
                        .lines()
                        .toList()
                        .getLast())
                .contains("\"keys\":1,", "\"not_copied\":1,");
    }

    @Test
    void lossesOfAnEarlierRunCountAtTheSwitch(@TempDir Path files) throws IOException {
        RedisServer source = lab.start("redis8");
        source.command("ARSET", "array", "0", "v");
        source.command("SET", "plain", "v");
        int target = lab.port("redis7");
        String state = "--state=" + files.resolve("state");
        assertThat(run(source.port(), target, "--once", state, "--accept-loss=types"))
                .startsWith("0 ");
        for (int i = 0; i < 2; i++) { // no run may go on behind the lost key
            assertThat(run(source.port(), target, "--once", state))
                    .startsWith("1 ")
                    .contains("--accept-loss types");
        }
        assertThat(run(source.port(), target, "--once", state, "--accept-loss=types"))
                .startsWith("0 ")
                .contains("Not copied by an earlier run: keys whose values the target cannot store")
                .doesNotContain("copied again");
        assertThat(run(source.port(), target, "--switch=600", state, "--accept-loss=types"))
                .startsWith("0 ")
                .contains("Not copied: 1 key whose value the target cannot store: 'array'")
                .doesNotContain("everything");
    }

    @Test
    void evictionsBetweenTwoRunsCount(@TempDir Path files) throws IOException {
        RedisServer source = lab.start("redis7");
        RedisServer target = lab.start("redis7", "--maxmemory-policy", "volatile-random");
        source.command("SET", "stays", "v");
        source.command("SET", "evicted", "v", "EX", "1000");
        String state = "--state=" + files.resolve("state");
        assertThat(run(source.port(), target.port(), "--once", state)).startsWith("0 ");
        target.command("CONFIG", "SET", "maxmemory", "1");
        soon().until(() -> target.text("DBSIZE").equals("1"));
        target.command("CONFIG", "SET", "maxmemory", "0");

        assertThat(run(source.port(), target.port(), "--once", state)).startsWith("0 ");
        assertThat(target.text("GET", "evicted")).isEqualTo("v");
    }

    @Test
    void aLibraryThatTheTargetDoesNotDeleteIsCounted() throws IOException {
        RedisServer source = lab.start("redis7");
        RedisServer target = lab.start("redis7");
        source.command("SET", "a", "1");
        source.command("FUNCTION", "LOAD", library("old", 1));
        target.command("ACL", "SETUSER", "default", "-function|delete");
        Losses losses = new Losses();
        try (Audit audit =
                new Audit(SyncLab.side(source.port()), SyncLab.side(target.port()), _ -> true, true, false, losses)) {
            audit.run();
            source.command("FUNCTION", "FLUSH");
            audit.run();
            audit.run();
        }
        assertThat(losses.lines()).singleElement().asString().contains("old (NOPERM");
    }

    @Test
    void aCommandWhoseKeysCannotBeFoundIsNotTakenForOneWithoutKeys() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("ACL", "SETUSER", "default", "-command|getkeys");
        try (NodeClient client = ACCESS.connect(ACCESS.node("127.0.0.1", source.port()))) {
            List<byte[]> words = List.of(NodeClient.words("ZUNIONSTORE", "to", 1, "from"));
            assertThatThrownBy(() -> new CommandTable(client).keys(3, words)).hasMessageContaining("NOPERM");
        }
    }

    @Test
    void aSourceThatHasLostEverythingLeavesTheTargetItsFunctions() throws IOException {
        RedisServer source = lab.start("redis7");
        int target = lab.port("torc");
        source.command("FUNCTION", "LOAD", library("kept", 1));
        try (Audit audit =
                new Audit(SyncLab.side(source.port()), SyncLab.side(target), _ -> true, true, false, new Losses())) {
            audit.run();
            lab.restart(source);
            audit.run();
        }
        assertThat(ask(target, "FCALL", "kept", "0")).isEqualTo("1");
    }

    @Test
    void aRefusedCommandWithoutKeysIsCounted() throws IOException {
        RedisServer source = lab.start("redis7");
        RedisServer target = lab.start("redis7");
        target.command("ACL", "SETUSER", "default", "-flushall");
        source.command("SET", "a", "1");
        lab.follow(source.port(), target.port());
        source.command("FLUSHALL");
        soon().until(() -> lab.messages.toString().contains("FLUSHALL (NOPERM"));
        assertThat(lab.json()).contains("\"commands\":1}");
    }

    @Test
    void tagsAreLostOnTheWayToRedisOnlyIfTheUserAgrees() throws IOException {
        int source = lab.port("torc");
        ask(source, "MSET", "plain", "1", "tagged", "1");
        ask(source, "TAG", "tagged", "red");
        assertThat(run(source, lab.port("redis7"), "--switch=60"))
                .startsWith("1 ")
                .contains("no switch", "'tagged'", "--accept-loss attributes")
                .doesNotContain("everything");
        int target = lab.port("redis7");
        assertThat(run(source, target, "--switch=60", "--accept-loss=attributes"))
                .startsWith("0 ")
                .contains("Now: ", "'tagged'")
                .doesNotContain("everything");
        assertThat(ask(target, "GET", "tagged")).isEqualTo("1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"allkeys-random", "noeviction"})
    void aTargetThatIsTooSmallPreventsTheSwitch(String policy) throws IOException {
        RedisServer source = lab.start("redis7", "--enable-debug-command", "yes");
        source.command("DEBUG", "POPULATE", "400", "key", "10000");
        int target = lab.start("redis7", "--maxmemory", "3mb", "--maxmemory-policy", policy)
                .port();
        assertThat(run(source.port(), target, "--switch=60"))
                .startsWith("1 ")
                .contains("--accept-loss " + (policy.equals("noeviction") ? "refused" : "evicted"));
        assertThat(source.text("INFO", "commandstats")).doesNotContain("client|pause");
    }

    @Test
    void aSingleCopyFailsIfTheTargetEvicts() throws IOException {
        RedisServer source = lab.start("redis7", "--enable-debug-command", "yes");
        source.command("DEBUG", "POPULATE", "400", "key", "10000");
        int target = lab.port("torc");
        ask(target, "CONFIG", "SET", "maxmemory", "2mb", "maxmemory-policy", "allkeys-lru", "compression", "no");
        assertThat(run(source.port(), target, "--once")).startsWith("1 ").contains("--accept-loss evicted");
    }

    @Test
    void theSwitchComparesAllKeys(@TempDir Path files) throws IOException {
        RedisServer source = lab.start("redis7", "--enable-debug-command", "yes");
        RedisServer target = lab.start("redis7");
        source.command("DEBUG", "POPULATE", "10000");
        String state = "--state=" + files.resolve("state");
        assertThat(run(source.port(), target.port(), "--once", state)).startsWith("0 ");
        target.command("SET", "key:4711", "written behind the copy's back");
        assertThat(run(source.port(), target.port(), "--switch=600", state))
                .startsWith("1 ")
                .contains("no switch", "key:4711: another string");
        assertThat(source.text("SET", "writers", "go on")).isEqualTo("OK");
    }

    @Test
    void usersAndScriptsComeAlongOrAreNamed() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("ACL", "SETUSER", "ann", "on", ">secret", "~a*", "+get", "(~b* +set)");
        source.command("SCRIPT", "LOAD", "return 1");
        int target = lab.port("torc");
        assertThat(run(source.port(), target, "--switch=60"))
                .startsWith("0 ")
                .contains("Now: ", "1 user: ann (--users copies it)", "1 cached script,")
                .doesNotContain("everything");
        assertThat(ask(target, "AUTH", "ann", "secret")).startsWith("WRONGPASS");

        source.command("CLIENT", "UNPAUSE");
        source.command("CONFIG", "SET", "min-replicas-to-write", "0");
        assertThat(run(source.port(), target, "--once", "--users")).startsWith("0 ");
        assertThat(ask(target, "AUTH", "ann", "secret")).isEqualTo("OK");
        assertThat(ask(target, "ACL", "DRYRUN", "ann", "SET", "b1", "v")).isEqualTo("OK");
        assertThat(ask(target, "ACL", "DRYRUN", "ann", "SET", "a1", "v")).contains("no permissions");
    }

    @Test
    void functionsThatCannotBeListedCountOnlyIfThereAreSome() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("ACL", "SETUSER", "default", "-function|list");
        int target = lab.port("redis7");
        assertThat(run(source.port(), target, "--once")).startsWith("0 ");
        source.command("FUNCTION", "LOAD", library("hidden", 1));
        assertThat(run(source.port(), target, "--once")).startsWith("1 ").contains("--accept-loss functions");
    }

    @Test
    void aTargetsErrorDoesNotShowThePasswordOfAUser() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("ACL", "SETUSER", "ann", "on", "#" + "5e".repeat(32));
        int target = lab.start("redis7", "--rename-command", "ACL", "").port();
        assertThat(run(source.port(), target, "--once", "--users"))
                .contains("ann (ERR unknown command")
                .doesNotContain("5e5e5e");
    }

    @Test
    void aDryRunPrintsJson() throws IOException {
        int source = lab.port("redis7");
        ask(source, "SET", "a", "1");
        assertThat(run(source, lab.port("torc"), "--dry-run", "--json"))
                .startsWith("0 {")
                .contains("\"source_keys\":1", "\"target_keys\":0")
                .hasLineCount(1);
    }

    @Test
    void aSourceWithoutInfoKeyspaceIsNotTakenForEmpty() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("ACL", "SETUSER", "default", "-psync");
        source.command("SELECT", "3");
        source.command("SET", "a", "1");
        RedisServer target = lab.start("redis7");
        try (Forwarder hiding = new Forwarder(source.port())) {
            hiding.changeRequests(text -> text.replace("\nkeyspace\r", "\nkeyspacx\r"));
            assertThat(run(hiding.port(), target.port(), "--switch=60")).startsWith("0 ");
        }
        assertThat(target.text("INFO", "keyspace")).contains("db3:keys=1");
    }

    @Test
    void storedRulesOfTheShieldComeAlongOrAreCounted() throws IOException {
        int source = lab.port("torc");
        int target = lab.port("torc");
        ask(source, "SHIELD", "ADD", "p:*", "STRICT");
        ask(source, "CONFIG", "SET", "shield", "setting:*");
        ask(target, "SHIELD", "ADD", "own:*");
        assertThat(run(source, target, "check")).contains("rule p:* strict: missing at the target", "1 differs");

        Losses losses = new Losses();
        for (int port : new int[] {target, lab.port("redis7")}) {
            assertThat(losses.lines()).isEmpty();
            try (Audit audit = new Audit(SyncLab.side(source), SyncLab.side(port), _ -> true, true, false, losses)) {
                audit.run();
            }
        }
        assertThat(losses.lines())
                .singleElement()
                .asString()
                .contains("1 rule of the shield", "p:* (ERR unknown command");
        assertThat(run(source, target, "check")).startsWith("0 ");
        assertThat(ask(target, "INFO", "shield")).contains("shield_rules:2");
    }

    @Test
    void anIndexThatRedisRefusesIsCounted() throws IOException {
        int source = lab.port("torc");
        int target = lab.port("redis7");
        ask(source, "FT.CREATE", "idx", "SCHEMA", "n", "NUMERIC");
        ask(source, "HSET", "doc", "n", "1");

        assertThat(run(source, target, "--once"))
                .startsWith("1 ")
                .contains("1 search index", "idx (ERR unknown command", "--accept-loss indexes");
        assertThat(ask(target, "HGET", "doc", "n")).isEqualTo("1");
    }

    /** Redis lists only the names of its indexes. */
    @Test
    void anIndexOfRedisCountsUntilTheTargetHasOneWithItsNameWhichThenStays() throws IOException {
        int target = lab.port("torc");
        Losses losses = new Losses();
        Map<String, List<String>> ofRedis = Map.of("idx", List.of("idx"));
        try (ClusterClient client = new ClusterClient(SyncLab.side(target), Duration.ofMinutes(1))) {
            Definitions definitions = new Definitions(client, losses);
            definitions.carryIndexes(ofRedis, true, true);
            assertThat(losses.lines()).singleElement().asString().contains("idx (create it again at the target");

            ask(target, "FT.CREATE", "idx", "SCHEMA", "n", "NUMERIC");
            definitions.carryIndexes(ofRedis, true, true);
            assertThat(losses.lines()).isEmpty();
            definitions.carryIndexes(Map.of(), true, true);
        }
        assertThat(ask(target, "INFO", "search")).contains("search_number_of_indexes:1");
    }
}
