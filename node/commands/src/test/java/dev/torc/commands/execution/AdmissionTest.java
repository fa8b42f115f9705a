package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.AdmissionCheck.Context;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.store.Compression;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A check that is added to the list once reaches every way of running a command. */
class AdmissionTest {
    private final CommandFixture commands = new CommandFixture();
    private final List<String> asked = new ArrayList<>();
    private Runnable whenAsked = () -> {};
    private boolean isOn = true;
    private Verdict usual = Verdict.RUN;
    private Verdict onGuardedKey = Verdict.refuse("ERR guarded");

    @BeforeEach
    void addCheck() {
        commands.server().process(new FakeProcess());
        AdmissionCheck check = new AdmissionCheck() {
            @Override
            public boolean isOn() {
                return isOn;
            }

            @Override
            public boolean appliesTo(CommandSpec spec) {
                return spec.isWrite();
            }

            @Override
            public Verdict check(Call call, long hash, Context context) {
                asked.add(context + " " + call.spec().name());
                whenAsked.run();
                return call.is(1, "guarded") ? onGuardedKey : usual;
            }
        };
        Admission.of(commands.call()).add(check, Context.values());
    }

    @AfterEach
    void close() {
        commands.close();
    }

    private String batch(String... lines) {
        return commands.runBatch(
                commands.client(),
                Stream.of(lines).map(line -> line.split(" ", -1)).toList());
    }

    @Test
    void commandsTransactionsScriptsAndBlockedCommandsShareTheList() {
        batch("multi", "set a 1", "get a", "exec");
        commands.run("eval", "redis.call('incr', KEYS[1])", "1", "a");
        commands.run(commands.newClient(), "blpop", "list", "0");
        commands.run("rpush", "list", "x");

        assertThat(asked)
                .containsExactly(
                        "COMMAND set",
                        "QUEUED set",
                        "EXEC set",
                        "SCRIPT incr",
                        "COMMAND blpop",
                        "COMMAND rpush",
                        "SERVED blpop");
    }

    @Test
    void theFastPathAsksACheckWhoseVerdictCoveredOneCommand() {
        assertThat(batch("incr a", "incr a", "incr guarded", "incr a")).isEqualTo(":1\r\n:2\r\n-ERR guarded\r\n:3\r\n");
        assertThat(asked).hasSize(4);
        assertThat(commands.run("info", "commandstats")).containsPattern("cmdstat_incr:calls=3,.*rejected_calls=1");
        assertThat(commands.run("eval", "for i = 1, 2 do redis.call('incr', KEYS[i]) end", "2", "a", "guarded"))
                .startsWith("-ERR guarded");
    }

    @Test
    void theFastPathSkipsACheckWhoseVerdictCoveredRepeats() {
        usual = Verdict.RUN_REPEATS;

        batch("incr a", "set b 1", "incr c", "set d 1", "select 1", "incr a", "incr b");
        batch("incr a");

        assertThat(asked).containsExactly("COMMAND incr", "COMMAND set", "COMMAND incr", "COMMAND incr");
    }

    @Test
    void automaticCompressionAddsNoCheckToTheRepeatsOfAWriteThatFits() {
        commands.keyspace().memory().maxmemory(MemoryCheck.AMPLE_BYTES + (2 << 20));
        batch("set a 1");
        long without = Admission.of(commands.call()).checksOfRepeats();

        commands.keyspace().compressionStarter().mode(Compression.Mode.AUTO);
        batch("set a 1");

        assertThat(Admission.of(commands.call()).checksOfRepeats()).isEqualTo(without);
    }

    @Test
    void aPauseThatStartsWithinABatchHoldsTheNextRepeat() {
        long nowMs = commands.nowMs();
        whenAsked = () -> commands.server().pause().start(Pause.Reason.FAILOVER, nowMs + 1_000, true, nowMs);

        assertThat(batch("incr a", "incr a")).isEqualTo(":1\r\n");
        assertThat(commands.client().postponed()).isTrue();
    }

    @Test
    void aFeatureThatIsOffIsNotAsked() {
        switchTo(false);
        assertThat(batch("incr guarded")).isEqualTo(":1\r\n");
        switchTo(true);
        assertThat(batch("incr guarded")).isEqualTo("-ERR guarded\r\n");
        switchTo(false);
        assertThat(batch("incr guarded")).isEqualTo(":2\r\n");

        assertThat(asked).hasSize(1);
    }

    private void switchTo(boolean on) {
        isOn = on;
        commands.server().featureSwitched();
    }

    @Test
    void oneRefusedCommandDiscardsItsTransaction() {
        assertThat(execWhenGuardedKeyGets(Verdict.refuse("ERR guarded")))
                .isEqualTo("-EXECABORT Transaction discarded because of: guarded\r\n");
        assertThat(execWhenGuardedKeyGets(new Verdict.Refuse("MOVED 1 host:1", true)))
                .isEqualTo("-MOVED 1 host:1\r\n");
        assertThat(batch("dbsize")).isEqualTo(":0\r\n");
    }

    @Test
    void aTransactionThatHasWaitedRunsOnce() {
        assertThat(execWhenGuardedKeyGets(Verdict.WAIT)).isEmpty();
        onGuardedKey = Verdict.RUN;

        assertThat(batch("exec")).isEqualTo("*2\r\n:1\r\n:1\r\n");
    }

    private String execWhenGuardedKeyGets(Verdict verdict) {
        onGuardedKey = Verdict.RUN;
        batch("multi", "incr a", "incr guarded");
        onGuardedKey = verdict;
        return batch("exec");
    }

    @Test
    void aTransactionNeedsRoomForAllItsWritesAndTheNextStartsFromZero() {
        commands.keyspace().memory().maxmemory(commands.keyspace().memory().usedBytesNow() + 500_000);
        String large = "v".repeat(300_000);

        assertThat(batch("multi", "set a " + large, "set b " + large, "exec"))
                .startsWith("+OK\r\n+QUEUED\r\n+QUEUED\r\n-EXECABORT Transaction discarded because of: OOM");
        assertThat(batch("multi", "set a " + large, "exec")).endsWith("*1\r\n+OK\r\n");
    }
}
