package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.ScriptHandler;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.data.key.KeyCommands;
import dev.torc.commands.data.list.ListCommands;
import dev.torc.commands.data.string.StringCommands;
import dev.torc.commands.feature.connection.ConnectionCommands;
import dev.torc.commands.feature.server.ServerCommands;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Output;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests inner commands by an EVAL whose script is one command: the arguments behind its keys. It replies with that
 * command's reply as text.
 */
class ScriptedCommandsTest {
    private static CommandFixture commands(boolean anyKey) {
        CommandRegistry.Builder all = CommandRegistry.builder();
        StringCommands.register(all);
        KeyCommands.register(all);
        ListCommands.register(all);
        ServerCommands.register(all);
        ConnectionCommands.register(all);
        Transactions.register(all);
        all.onScript("eval", new OneCommand(anyKey));
        all.onScript("eval_ro", new OneCommand(anyKey));
        CommandFixture commands = new CommandFixture(all.build());
        AdmissionCheck noAppend =
                (call, _, _) -> call.spec().name().equals("append") ? Verdict.refuse("NOPERM no APPEND") : Verdict.RUN;
        Admission.of(commands.call()).add(noAppend, AdmissionCheck.Context.values());
        return commands;
    }

    private record OneCommand(boolean anyKey) implements ScriptHandler {
        @Override
        public boolean usesAnyKey(Call call) {
            return anyKey;
        }

        @Override
        public @Nullable Set<ScriptFlag> flags(Call call) {
            return null;
        }

        @Override
        public void run(Call call) {
            runRest(call);
        }
    }

    private static void runRest(Call call) {
        call.inner().begin(null, List.of());
        int first = 3 + (int) call.integer(2);
        int count = call.count() - first;
        long[] addresses = new long[count];
        int[] lengths = new int[count];
        for (int i = 0; i < count; i++) {
            addresses[i] = call.address(first + i);
            lengths[i] = call.length(first + i);
        }
        Output output = new Output(call.client().connection().memory());
        try {
            call.inner().run(addresses, lengths, count, output, 2);
            StringBuilder text = new StringBuilder();
            while (output.pieceLength() > 0) {
                text.append(Memory.toLatin1(output.pieceAddress(), output.pieceLength()));
                output.sent(output.pieceLength());
            }
            call.reply().simple(text.toString().trim().replace("\r\n", " "));
        } finally {
            output.close();
        }
    }

    @Test
    void aScriptGetsTheRepliesOfItsCommands() {
        try (CommandFixture commands = commands(false)) {
            assertThat(commands.run("eval", "", "1", "k", "set", "k", "v")).isEqualTo("++OK\r\n");
            assertThat(commands.run("eval", "", "1", "k", "get", "k")).isEqualTo("+$1 v\r\n");
            assertThat(commands.run("eval", "", "1", "k", "lpush", "k", "x"))
                    .isEqualTo("+-WRONGTYPE Operation against a key holding the wrong kind of value\r\n");
            assertThat(commands.run("get", "k")).isEqualTo("$1\r\nv\r\n");
        }
    }

    @Test
    void keysThatTheScriptDoesNotNameAreOpenOnlyIfAllAreLocked() {
        try (CommandFixture named = commands(false);
                CommandFixture any = commands(true)) {
            assertThat(named.run("eval", "", "1", "k", "set", "other", "v"))
                    .startsWith("+-ERR a script's command uses");
            assertThat(named.run("eval", "", "1", "k", "dbsize")).startsWith("+-ERR a script's command uses");
            assertThat(any.run("eval", "", "0", "set", "other", "v")).isEqualTo("++OK\r\n");
            assertThat(any.run("eval", "", "0", "dbsize")).isEqualTo("+:1\r\n");
            assertThat(any.run("eval", "", "0", "keys", "*")).isEqualTo("+*1 $5 other\r\n");
        }
    }

    @Test
    void whatScriptsMayNotDoIsRefused() {
        try (CommandFixture commands = commands(true)) {
            assertThat(commands.run("eval", "", "0", "nonsense")).startsWith("+-ERR Unknown Redis command");
            assertThat(commands.run("eval", "", "0", "get")).startsWith("+-ERR Wrong number of args");
            assertThat(commands.run("eval", "", "0", "multi")).startsWith("+-ERR This Redis command is not allowed");
            assertThat(commands.run("eval", "", "0", "monitor")).startsWith("+-ERR This Redis command is not allowed");
            assertThat(commands.run("eval", "", "0", "eval", "", "0", "ping")).contains("not allowed");
            assertThat(commands.run("eval_ro", "", "0", "set", "k", "v")).startsWith("+-ERR Write commands are not");
            assertThat(commands.run("eval", "", "0", "append", "k", "v")).isEqualTo("+-NOPERM no APPEND\r\n");
            assertThat(commands.run("append", "k", "v")).isEqualTo("-NOPERM no APPEND\r\n");
        }
    }

    @Test
    void clientsThatWaitAreServedAfterTheScript() {
        try (CommandFixture commands = commands(true)) {
            Client waiting = commands.newClient();
            commands.run(waiting, "blpop", "list", "0");
            assertThat(commands.run("eval", "", "0", "rpush", "list", "a")).isEqualTo("+:1\r\n");
            assertThat(commands.heard(waiting)).endsWith("$1\r\na\r\n");
        }
    }

    @Test
    void aScriptRunsInsideATransaction() {
        try (CommandFixture commands = commands(false)) {
            commands.run("multi");
            commands.run("eval", "", "1", "k", "set", "k", "v");
            commands.run("eval", "", "1", "k", "get", "k");
            commands.run("get", "k");
            assertThat(commands.run("exec")).isEqualTo("*3\r\n++OK\r\n+$1 v\r\n$1\r\nv\r\n");
        }
    }
}
