package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.client.Client;
import dev.torc.store.hashing.Key;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command uses only keys that were checked for it. */
class KeyRightsTest {
    private static final String NO_KEY = "-NOPERM No permissions to access a key\r\n";

    private final CommandFixture commands = new CommandFixture();

    @AfterEach
    void check() {
        commands.close();
    }

    private Client userWith(String keys) {
        assertThat(commands.run("acl", "setuser", "ann", "on", "nopass", "+@all", keys))
                .isEqualTo("+OK\r\n");
        Client client = commands.newClient();
        client.user("ann");
        return client;
    }

    @ParameterizedTest
    @CsvSource({
        "msetex 2 b1 v secret new",
        "sort b store by store secret",
        "sort b store get store secret",
        "pfmerge secret",
    })
    void noKeyHidesAmongTheArguments(String command) {
        commands.run("rpush", "b", "1");
        assertThat(commands.run(userWith("~b*"), command.split(" "))).isEqualTo(NO_KEY);
        assertThat(commands.run("exists", "secret")).isEqualTo(":0\r\n");
    }

    @Test
    void aGroupNamedLikeTheKeywordHidesNoStream() {
        commands.run("xadd", "secret", "1", "f", "v");
        commands.run("xgroup", "create", "secret", "streams", "0");
        Client ann = userWith("~[bc]*");
        commands.run("acl", "setuser", "ann", "~streams");
        assertThat(commands.run(ann, "xreadgroup count 1 group streams c streams secret >".split(" ")))
                .isEqualTo(NO_KEY);
    }

    @Test
    void aWaitingCommandIsRefusedAfterItsUserHasLostTheKey() {
        Client ann = userWith("~k");
        assertThat(commands.run(ann, "blpop", "k", "0")).isEmpty();
        Client next = commands.newClient();
        assertThat(commands.run(next, "blpop", "k", "0")).isEmpty();
        commands.run("acl", "setuser", "ann", "resetkeys");

        commands.run("rpush", "k", "v");

        assertThat(commands.heard(ann)).isEqualTo(NO_KEY);
        assertThat(commands.heard(next)).isEqualTo("*2\r\n$1\r\nk\r\n$1\r\nv\r\n");
    }

    @Test
    void aFetchThatHasWaitedGetsNoLeaseAfterItsUserHasLostTheKey() {
        commands.run("fetch", "k", "lease", "100");
        Client ann = userWith("~k");
        assertThat(commands.run(ann, "fetch", "k")).isEmpty();
        commands.run("acl", "setuser", "ann", "resetkeys");

        commands.advance(200);
        commands.endWaits();

        assertThat(commands.heard(ann)).isEqualTo(NO_KEY);
    }

    @Test
    void aHandlerGetsNoArgumentAsAKeyThatIsNotOne() {
        assertThat(append(Locking.KEY, call -> call.reply().integer(call.key(2).slot())))
                .isEqualTo("-ERR internal error\r\n");
    }

    @Test
    void theCheckedModeNoticesAKeyWhoseRightsWereNotChecked() {
        CommandHandler stray = call -> call.findView(new Key().set(call.address(2), call.length(2), call.hash(2)));
        assertThatThrownBy(() -> append(Locking.ALL, stray))
                .hasMessage("append uses the key 'v' without a check of its rights");
    }

    @Test
    void theCheckedModeNoticesAKeyWhosePartitionIsNotLocked() {
        CommandHandler unlocked = call -> {
            Key key = call.key(1);
            call.findView(key);
        };
        assertThatThrownBy(() -> append(Locking.NONE, unlocked))
                .hasMessageEndingWith("uses a key without its partition's lock");
    }

    @Test
    void theCheckedModeNoticesAReadThatLooksUpAValueToModify() {
        CommandRegistry registry = CommandRegistry.builder()
                .on("get", call -> call.findStringToModify(call.key()))
                .build();
        try (CommandFixture faulty = new CommandFixture(registry)) {
            assertThatThrownBy(() -> faulty.run("get", "k"))
                    .hasMessage("get is read-only, but looks up a value to modify");
        }
    }

    /** Runs {@code APPEND k v} with a faulty handler. */
    private static String append(Locking locking, CommandHandler handler) {
        try (CommandFixture faulty = new CommandFixture(
                CommandRegistry.builder().on("append", locking, handler).build())) {
            return faulty.run("append", "k", "v");
        }
    }
}
