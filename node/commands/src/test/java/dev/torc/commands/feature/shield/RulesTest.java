package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static dev.torc.commands.feature.shield.ShieldedServer.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.Keyspace;
import dev.torc.store.notes.Notes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** SHIELD ADD, REMOVE and LIST at a single server. */
class RulesTest {
    private final ShieldedServer server = new ShieldedServer("");
    private final ShieldedServer.Connection admin = server.connect();

    @AfterEach
    void stop() {
        server.close();
    }

    /** Returns what a reader finds after a load that a delete has overtaken. */
    private String afterLateSet(String key) {
        ShieldedServer.Connection loader = server.connect();
        assertThat(loader.send("get", key)).isEqualTo(MISS);
        admin.send("del", key);
        assertThat(loader.send("set", key, "old")).isEqualTo(OK);
        return admin.send("exists", key).equals(":1") ? "old" : MISS;
    }

    private List<String> rules() {
        return Shield.of(server.commands.server()).rules().stream()
                .map(active -> String.join(" ", active.rule().words()) + ", "
                        + active.source().word())
                .toList();
    }

    private void note(String text, long number) {
        Keyspace keyspace = server.commands.keyspace();
        keyspace.lockAll();
        assertThat(keyspace.note(0, text, number)).isTrue();
        keyspace.unlockAll();
    }

    @Test
    void aRuleHoldsFromAddToRemoveAndOutlastsAFlush() {
        assertThat(afterLateSet("p:1")).isEqualTo("old");
        assertThat(admin.send("shield add p:* q:*")).isEqualTo(OK);
        assertThat(afterLateSet("p:2")).isEqualTo(MISS);
        admin.send("flushall");
        assertThat(afterLateSet("p:3")).isEqualTo(MISS);

        assertThat(admin.send("shield remove p:* p:* other")).isEqualTo(":1");
        assertThat(afterLateSet("p:4")).isEqualTo("old");
        assertThat(rules()).containsExactly("q:*, stored");
    }

    @Test
    void otherOptionsKeepTheOpenLoadsAndTheFigures() {
        ShieldedServer.Connection loader = server.connect();
        admin.send("shield add p:*");
        loader.send("get p:1");
        admin.send("del p:1");
        admin.send("shield add p:* WITHIN 500");
        loader.send("set p:1 old");

        assertThat(admin.send("exists p:1")).isEqualTo(":0");
        assertThat(admin.send("shield list"))
                .contains("pattern p:* source stored within :500 strict :0 loads :1 dropped-sets :1 early-refreshes :0"
                        + " saved-loads :0 vain-waits :0 forgotten-keys :0")
                .contains(" usual-load-ms :");
    }

    @Test
    void infoKeepsWhatARemovedRuleHasCounted() {
        assertThat(admin.send("info shield")).doesNotContain("shield");
        admin.send("shield add p:*");
        server.rules("q:*");
        afterLateSet("p:1");
        afterLateSet("q:1");
        assertThat(admin.send("info shield")).contains("shield_rules:2 shield_stored_rules:1 shield_loads:2");

        admin.send("shield remove p:*");
        server.rules("");
        assertThat(admin.send("info shield")).contains("shield_rules:0 ", "shield_dropped_sets:2 ");
    }

    @Test
    void aStoredRuleCoversThatOfTheSettingWhichRemoveCannotEnd() {
        server.rules("p:* strict");
        admin.send("shield add p:* within 50 q:*");
        assertThat(rules()).containsExactly("p:* within 50, stored", "q:*, stored");
        assertThat(admin.send("shield remove p:*")).isEqualTo(":1");

        assertThat(admin.send("shield remove q:* p:*"))
                .startsWith("-ERR the rule 'p:*' comes from the setting shield of this server");
        assertThat(rules()).containsExactly("p:* strict, setting", "q:*, stored");
    }

    @Test
    void wrongArgumentsChangeNothing() {
        assertThat(admin.send("shield add strict")).startsWith("-ERR strict (expected: a pattern before it");
        for (String time : List.of("", " 9", " 600001", " 2s", " -1")) {
            assertThat(admin.send("shield add p:* q:* within" + time))
                    .endsWith("(expected: 10 to 600000 milliseconds)");
        }
        assertThat(admin.send("shield", "add", "p:*", "")).startsWith("-ERR a pattern of length 0");
        assertThat(admin.send("shield add " + "x".repeat(1_025))).startsWith("-ERR a pattern of length 1025");
        assertThat(rules()).isEmpty();
    }

    @Test
    void atMostAHundredRulesAreStored() {
        admin.send(
                "shield add " + IntStream.range(0, 99).mapToObj(i -> i + ":*").collect(Collectors.joining(" ")));
        assertThat(admin.send("shield add p:* q:*")).startsWith("-ERR too many rules");
        assertThat(rules()).hasSize(99);
        assertThat(admin.send("shield add p:* 1:* strict")).isEqualTo(OK);
    }

    @Test
    void withoutRoomForAllRulesNoneIsChanged() {
        admin.send("shield add a:*");
        for (int i = 2; i < Notes.COUNT_MAX; i++) {
            note("other " + i, 1);
        }
        assertThat(admin.send("shield add a:* strict b:* c:*")).startsWith("-ERR no room for these rules");
        assertThat(rules()).containsExactly("a:*, stored");
    }

    @Test
    void aRecordOfTheJournalPutsItsRuleInForceUnlessItIsDamaged() {
        note("shield with space:*", 1_001);
        note("shield p:*", 3);
        note("shield q:*", Long.MAX_VALUE);
        note("shield ", 4_000);
        assertThat(rules()).containsExactly("with space:* within 500 strict, stored");
    }

    @Test
    void transactionsScriptsAndApplicationsDoNotChangeRules() {
        admin.send("multi");
        assertThat(admin.send("shield add p:*")).contains("not allowed inside a transaction");
        admin.send("discard");
        assertThat(admin.send("eval", "return redis.call('shield', 'add', 'p:*')", "0"))
                .contains("not allowed from script");
        admin.send("acl setuser app on nopass ~* +@all -@admin");
        admin.send("auth app any");
        for (String command : List.of("add p:*", "remove p:*", "list")) {
            assertThat(admin.send("shield " + command)).startsWith("-NOPERM");
        }
        assertThat(admin.send("shield help")).contains("ADD", "WITHIN", "REMOVE");
        assertThat(rules()).isEmpty();
    }
}
