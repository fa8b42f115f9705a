package dev.torc.commands.feature.shield;

import static dev.torc.commands.feature.shield.ShieldedServer.MISS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.feature.shield.ShieldedServer.Connection;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.notes.Notes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A load begins at a primary, and its SET comes to the replica that has taken over. */
class TakeoverTest {
    private static final int WITHIN_MS = 100;

    private final ShieldedServer first = new ShieldedServer("p:* within " + WITHIN_MS);
    private final ShieldedServer second = new ShieldedServer("p:* within " + WITHIN_MS);
    private final Connection before = first.connect();
    private final Connection after = second.connect();
    private final Keyspace copy = second.commands.keyspace();
    private final List<Change.Effect> journal = new ArrayList<>();

    @BeforeEach
    void replicate() {
        copy.hold(Keyspace.Hold.REPLICA, true);
        first.commands.keyspace().sink(change -> {
            journal.add(change.effect());
            ChangeReplay.apply(copy, change, new Key(), second.commands.nowMs());
        });
    }

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private void takeOver() {
        Shield.of(second.commands.server()).takeovers().add(SlotSet.ALL);
        copy.hold(Keyspace.Hold.REPLICA, false);
    }

    private boolean keeps(String key) {
        after.send("set " + key + " v tags 1 of-" + key);
        return after.send("exists " + key).equals(":1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "invalidate match p:1*", "invalidate tag of-p:1"})
    void deleteBeforeTheTakeoverHoldsOnlyItsKeysOff(String delete) {
        before.send("mget p:1 p:2");
        before.send(delete);
        takeOver();
        second.advance(WITHIN_MS);

        assertThat(keeps("p:1")).isFalse();
        assertThat(keeps("p:2")).isTrue();
        second.advance(2);
        assertThat(keeps("p:1")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "invalidate match p:1*", "invalidate tag of-p:1"})
    void deleteAfterTheTakeoverHoldsOnlyItsKeysOff(String delete) {
        takeOver();
        second.advance(WITHIN_MS / 2);
        after.send(delete);

        assertThat(keeps("p:1")).isFalse();
        assertThat(keeps("p:2")).isTrue();
        second.advance(WITHIN_MS + 2);
        assertThat(keeps("p:1")).isTrue();
    }

    @Test
    void aProvisionalValueStaysProvisional() {
        before.send("del p:1");
        before.send("set p:1 v");
        takeOver();
        after.send("persist p:1");
        assertThat(after.send("pttl p:1")).isEqualTo(":-1");
        after.send("client no-touch on");
        assertThat(after.send("pttl p:1")).isEqualTo(":" + WITHIN_MS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1", "invalidate match p:1*", "invalidate tag t"})
    void withoutOptionsAKeyIsCachedProvisionallyInsteadOfHeldOff(String delete) {
        first.rules("p:*");
        second.rules("p:*");
        before.send("get p:1");
        before.send(delete);
        takeOver();
        after.send("get p:1");
        after.send("set p:1 v tags 1 t");
        assertThat(after.send("pttl p:1")).isEqualTo(":-1");
        after.send("client no-touch on");
        assertThat(after.send("pttl p:1")).isEqualTo(":2000");
    }

    @Test
    void flushHoldsItsDatabaseOff() {
        before.send("get p:1");
        before.send("flushdb");
        takeOver();

        assertThat(keeps("p:1")).isFalse();
        after.send("select 1");
        assertThat(keeps("p:2")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"del p:1 p:2", "invalidate match p:*", "flushall"})
    void deleteThatOvertakesNoLoadHoldsNothingOff(String delete) {
        before.send("set p:2 v");
        before.send(delete);
        takeOver();

        assertThat(keeps("p:1")).isTrue();
    }

    @Test
    void setThatIsSentAgainIsNotKept() {
        before.send("get p:1");
        before.send("set p:1 old"); // its reply is lost
        before.send("del p:1");
        takeOver();

        assertThat(keeps("p:1")).isFalse();
    }

    @Test
    void expiryThatAReplicaRepeatsIsNoDelete() {
        first.rules("p:* strict");
        second.rules("p:* strict");
        before.send("set p:1 v px 1");
        first.advance(2);
        assertThat(before.send("get p:1")).isEqualTo(MISS);
        assertThat(journal).contains(Change.Effect.DELETE);
        takeOver();

        assertThat(keeps("p:1")).isTrue();
    }

    @Test
    void inheritedLoadsSetEndsNoLoadThatBeganHere() {
        takeOver();
        second.advance(WITHIN_MS - 10);
        after.send("get p:1");
        after.send("set p:1 inherited");
        second.advance(20);
        after.send("del p:1");

        assertThat(keeps("p:1")).isFalse();
    }

    @Test
    void hotKeyThatIsOftenDeletedIsSoonCachedAgain() {
        takeOver();
        for (int ms = 0; ms < 4 * WITHIN_MS; ms += 10) {
            after.send("del p:1");
            after.send("get p:1");
            after.send("set p:1 v" + ms);
            second.advance(10);
        }

        assertThat(after.send("exists p:1")).isEqualTo(":1");
    }

    @Test
    void tooManyDeletesHoldAllKeysOff() {
        OutdatedLoads notes = Shield.of(second.commands.server()).outdatedLoads();
        String start = OutdatedLoads.WORD + (second.commands.nowMs() + WITHIN_MS) + " " + WITHIN_MS + " key ";
        for (int i = 0; i < OutdatedLoads.KEYS_MAX + 10; i++) {
            notes.repeat(0, start + i);
        }
        takeOver();

        assertThat(notes.current()).hasSize(OutdatedLoads.KEYS_MAX + 1);
        assertThat(keeps("p:1")).isFalse();
    }

    @Test
    void noteThatComesBackOrIsOldIsNoNews() {
        before.send("get p:1");
        before.send("del p:1");
        OutdatedLoads ofSecond = Shield.of(second.commands.server()).outdatedLoads();
        Notes.Note note = ofSecond.current().getFirst();

        assertThat(ofSecond.adopt(0, note.text())).isFalse();
        assertThat(ofSecond.adopt(1, note.text())).as("of another database").isTrue();
        second.commands.advance(60_000);
        assertThat(ofSecond.adopt(2, note.text())).as("from an old journal").isFalse();
        assertThat(ofSecond.current()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            true,  del p:1
            true,  del p:missing
            true,  unlink q:1 p:1
            true,  getdel p:1
            true,  expire p:1 0
            true,  set p:1 v pxat 1
            true,  rename p:1 q:2
            true,  flushdb
            true,  memcached p:1 delete_p:1
            true,  memcached p:1 md_p:1_I
            true,  'eval return_redis.call("del","p:1") 0'
            true,  multi;del p:1;exec
            false, del q:1
            false, expire p:1 100
            false, set p:1 w
            """)
    void deleteOfAShieldedKeyWaitsForReplicas(boolean waits, String requests) {
        CommandFixture commands = first.commands;
        commands.run("mset", "p:1", "v", "q:1", "v");
        commands.endTurn(commands.client());

        for (String request : requests.split(";")) {
            String[] words = request.split(" ");
            for (int i = 0; i < words.length; i++) {
                words[i] = words[i].replace('_', ' ');
            }
            assertThat(commands.run(words)).doesNotStartWith("-");
        }

        assertThat(commands.endTurn(commands.client())).isEqualTo(waits);
    }

    @Test
    void lateMissDropsItsKeyUnlessTheTakeoverCoversIt() {
        second.advance(10);
        takeOver();
        second.advance(10);
        after.send("mset p:1 v p:2 v");

        after.send("torc missed p:1 late 5");
        after.send("torc missed p:2 late 15");

        assertThat(after.send("exists p:1")).isEqualTo(":0");
        assertThat(keeps("p:1")).isFalse();
        assertThat(after.send("get p:2")).isEqualTo("v");
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "late", "late x", "early 1"})
    void wrongReportIsRefused(String words) {
        assertThat(before.send("torc missed p:1 " + words)).startsWith("-ERR");
    }
}
