package dev.torc.commands.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.CommandFixture;
import dev.torc.commands.FakeProcess;
import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.data.set.SetCommands;
import dev.torc.commands.feature.scripting.ScriptingCommands;
import org.junit.jupiter.api.Test;

/** A script's short commands skip the checks that an earlier one of the same name has passed, and no others. */
class ScriptFastPathTest {
    private static final String ADD = "for i = 1, 1000 do redis.call('sadd', KEYS[1], i) end";
    private static final String ADD_TO_EACH = "for i = 1, #KEYS do redis.call('sadd', KEYS[i], 'a') end return 1";

    private int checks;

    private static CommandFixture start(CommandRegistry registry) {
        CommandFixture commands = new CommandFixture(registry);
        commands.server().process(new FakeProcess());
        return commands;
    }

    @Test
    void aShortCommandIsCheckedOnceUntilALongOneRuns() {
        CommandRegistry.Builder registry = CommandRegistry.builder();
        SetCommands.register(registry);
        ScriptingCommands.register(registry);
        AdmissionCheck counting = (call, _, _) -> {
            checks += call.spec().name().equals("sadd") ? 1 : 0;
            return Verdict.RUN_REPEATS;
        };
        try (CommandFixture commands = start(registry.build())) {
            Admission.of(commands.call()).add(counting, AdmissionCheck.Context.SCRIPT);
            commands.run("eval", ADD + " redis.call('smembers', KEYS[1]) " + ADD, "1", "k");

            assertThat(commands.run("scard", "k")).isEqualTo(":1000\r\n");
            assertThat(checks).isEqualTo(2);
        }
    }

    @Test
    void theClockIsReadAfterEachLongCommandAndAfterFewShortOnes() {
        try (CommandFixture commands = start(CommandFixture.ALL_COMMANDS)) {
            long start = commands.clockReadings();
            commands.run("eval", ADD, "1", "k");
            long between = commands.clockReadings();
            commands.run("eval", "for i = 1, 1000 do redis.call('smembers', KEYS[1]) end", "1", "missing");

            assertThat(between - start).isBetween(30L, 200L);
            assertThat(commands.clockReadings() - between)
                    .as("two to time it, one to stop")
                    .isGreaterThan(3000);
        }
    }

    @Test
    void eachKeyOfALimitedUserIsChecked() {
        try (CommandFixture commands = start(CommandFixture.ALL_COMMANDS)) {
            String script = "redis.call('sadd', 'own:1', 'a') return redis.call('sadd', 'other', 'b')";
            commands.run("acl", "setuser", "ann", "on", "nopass", "+@all", "~own:*");
            Client ann = commands.newClient();
            commands.run(ann, "auth", "ann", "any");
            commands.run("eval", ADD, "1", "k");

            assertThat(commands.run(ann, "eval", script, "0")).startsWith("-").contains("permission");
            assertThat(commands.run("exists", "own:1", "other")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void theNextScriptIsCheckedAgain() {
        try (CommandFixture commands = start(CommandFixture.ALL_COMMANDS)) {
            assertThat(commands.run("eval", ADD_TO_EACH, "1", "k")).isEqualTo(":1\r\n");

            assertThat(commands.run("eval_ro", ADD_TO_EACH, "1", "k")).startsWith("-ERR Write commands are not");
        }
    }

    @Test
    void repeatedCommandsAndTheirErrorsAreCounted() {
        try (CommandFixture commands = start(CommandFixture.ALL_COMMANDS)) {
            commands.run("set", "text", "a");

            String reply = commands.run("eval", ADD_TO_EACH.replace("call", "pcall"), "3", "a", "text", "b");

            assertThat(reply).isEqualTo(":1\r\n");
            assertThat(commands.run("info", "commandstats"))
                    .containsPattern("cmdstat_sadd:calls=3,.*failed_calls=1")
                    .containsPattern("cmdstat_eval:calls=1,.*failed_calls=0");
        }
    }
}
