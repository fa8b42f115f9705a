package dev.torc.sync;

import static dev.torc.sync.SyncLab.ask;
import static dev.torc.sync.SyncLab.run;
import static dev.torc.sync.SyncLab.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.backup.BackupCommand;
import dev.torc.backup.RestoreCommand;
import dev.torc.nodes.ClusterClient;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.terminal.CommandRunner;
import dev.torc.warm.WarmCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers restart, fail over or exchange slots during a copy, or between two of its runs. */
@Large
@Timeout(180)
class ChangingServersTest {
    private final Path directory;
    private final SyncLab lab;
    private final String state;

    ChangingServersTest(@TempDir Path directory) {
        this.directory = directory;
        lab = new SyncLab(directory);
        state = "--state=" + directory.resolve("state");
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    /** Starts a server with a key in each of two databases, which a copy writes one after the other. */
    private RedisServer source() throws IOException {
        RedisServer source = lab.start("redis7");
        source.command("SET", "key:0", "v");
        source.command("SELECT", "1");
        source.command("SET", "key:1", "v");
        return source;
    }

    private static String text(CommandRunner ran) {
        return ran.exitCode() + " " + ran.out() + ran.err();
    }

    private static String warm(int from, int to, String... more) {
        List<String> all = new ArrayList<>(List.of("--from=127.0.0.1:" + from, "--to=127.0.0.1:" + to));
        all.addAll(List.of(more));
        return text(CommandRunner.run(new WarmCommand(), all.toArray(String[]::new)));
    }

    private String copy(String tool, int from, int to) {
        if (!tool.equals("restore")) {
            return tool.equals("warm") ? warm(from, to) : run(from, to, tool);
        }
        String place = directory.resolve("backups").toString();
        CommandRunner.run(new BackupCommand(), "--server=127.0.0.1:" + from, "--to", place);
        return text(CommandRunner.run(new RestoreCommand(), "--from", place, "--server=127.0.0.1:" + to));
    }

    @ParameterizedTest
    @ValueSource(strings = {"warm", "restore", "--once", "--switch=60"})
    void writesThatTheTargetLosesAreMadeAgain(String tool) throws IOException {
        int source = source().port();
        int successor = lab.port("redis7");
        AtomicInteger writes = new AtomicInteger();
        try (Forwarder target = new Forwarder(lab.port("redis7"))) {
            target.changeRequests(text -> {
                if (text.contains("ABSTTL") && writes.incrementAndGet() == 2) {
                    target.failOver(successor);
                }
                return text;
            });
            assertThat(copy(tool, source, target.port())).startsWith("0 ");
        }
        assertThat(SyncLab.differences(source, successor)).isEmpty();
    }

    @Test
    void aTargetThatKeepsFailingEndsTheCopy() throws IOException {
        int[] ports = {lab.port("redis7"), lab.port("redis7")};
        AtomicInteger writes = new AtomicInteger();
        try (Forwarder target = new Forwarder(ports[0])) {
            target.changeRequests(text -> {
                if (text.contains("key:1") && writes.incrementAndGet() % 2 == 1) {
                    target.failOver(ports[(writes.get() / 2 + 1) % 2]);
                }
                return text;
            });
            assertThat(warm(source().port(), target.port())).startsWith("1 ").contains("may have lost writes");
        }
    }

    @Test
    void warmFailsIfItsSourceFailsOver() throws IOException {
        int successor = lab.port("redis7");
        try (Forwarder source = new Forwarder(source().port());
                Forwarder target = new Forwarder(lab.port("redis7"))) {
            target.changeRequests(text -> {
                if (text.contains("key:1")) {
                    source.failOver(successor);
                }
                return text;
            });
            assertThat(warm(source.port(), target.port())).startsWith("1 ").contains("keys may be missing");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "source", "target"})
    void aResumedWarmBeginsAnewAfterARestart(String restarted) throws IOException {
        RedisServer source = source();
        RedisServer target = lab.start("redis7");
        target.command("ACL", "SETUSER", "default", "resetkeys", "~key:0");
        assertThat(warm(source.port(), target.port(), state)).startsWith("1 ").contains("resumes from here");
        target.command("ACL", "SETUSER", "default", "allkeys");

        if (restarted.equals("source")) {
            lab.restart(source).command("SET", "behind the cursor", "v");
        } else if (restarted.equals("target")) {
            lab.restart(target);
        }

        String result = warm(source.port(), target.port(), state);
        assertThat(result).startsWith("0 ").contains(" 0 were there already");
        assertThat(run(source.port(), target.port(), "check")).doesNotContain("missing");
        assertThat(result.contains("copied again")).isEqualTo(!restarted.equals("nothing"));
    }

    @Test
    void aResumedSyncBeginsAnewIfTheTargetHasRestarted() throws IOException {
        int source = source().port();
        RedisServer target = lab.start("redis7");
        assertThat(run(source, target.port(), "--once", state)).startsWith("0 ");
        lab.restart(target).command("SET", "key:0", "v"); // as if its last snapshot had only this key

        assertThat(run(source, target.port(), "--once", state)).startsWith("0 ");
        assertThat(SyncLab.differences(source, target.port())).isEmpty();
    }

    @Test
    void aRestartOfTheSourceInThePausePreventsTheSwitch() throws IOException {
        int successor = source().port();
        try (Forwarder source = new Forwarder(source().port())) {
            AtomicInteger pauses = new AtomicInteger();
            source.changeRequests(text -> {
                if (text.contains("PAUSE") || pauses.get() == 1 && text.contains("replication")) {
                    if (pauses.incrementAndGet() == 2) {
                        source.failOver(successor);
                    }
                }
                return text;
            });
            assertThat(run(source.port(), lab.port("redis7"), "--switch=60"))
                    .startsWith("1 ")
                    .contains("whose writers are not paused");
        }
    }

    /** The key {@code a} is in slot 15495, and {@code b} in slot 3300. */
    @Test
    void noKeyIsMissedWhileRedisMovesItsSlot() throws IOException {
        String bus = Integer.toString(FreePort.find());
        RedisServer low = lab.start("redis7", "--cluster-enabled", "yes", "--cluster-port", bus);
        RedisServer high = lab.start("redis7", "--cluster-enabled", "yes", "--cluster-port", "" + FreePort.find());
        low.command("CLUSTER", "ADDSLOTSRANGE", "0", "8000");
        high.command("CLUSTER", "ADDSLOTSRANGE", "8001", "16383");
        high.command("CLUSTER", "MEET", "127.0.0.1", "" + low.port(), bus);
        soon().until(() -> low.text("SET", "b", "v").equals("OK")
                && high.text("SET", "a", "v").equals("OK"));
        String lowId = low.text("CLUSTER", "MYID");
        int target = lab.port("redis7");
        ask(target, "ACL", "SETUSER", "default", "resetkeys", "~b");
        assertThat(warm(low.port(), target, state)).startsWith("1 ").contains("resumes from here");
        ask(target, "ACL", "SETUSER", "default", "allkeys");
        low.command("CLUSTER", "SETSLOT", "15495", "IMPORTING", high.text("CLUSTER", "MYID"));
        high.command("CLUSTER", "SETSLOT", "15495", "MIGRATING", lowId);

        try (ClusterClient client = new ClusterClient(SyncLab.side(low.port()), Duration.ZERO)) {
            assertThatThrownBy(() -> client.scan(
                            null, 100, _ -> high.command("MIGRATE", "127.0.0.1", "" + low.port(), "a", "0", "60000")))
                    .hasMessageContaining("slots are moving");
        }
        assertThat(warm(low.port(), target, state)).startsWith("1 ").contains("Start again when the migration is done");
        assertThat(run(low.port(), lab.port("redis7"), "--once"))
                .startsWith("1 ")
                .contains("Start again when the migration is done");

        low.command("CLUSTER", "SETSLOT", "15495", "NODE", lowId);
        high.command("CLUSTER", "SETSLOT", "15495", "NODE", lowId);
        assertThat(warm(low.port(), target, state)).startsWith("0 ");
        assertThat(ask(target, "EXISTS", "a", "b")).isEqualTo("2");
    }
}
