package dev.torc.commands.execution;

import static dev.torc.commands.call.AdmissionCheck.Context.BROADCAST;
import static dev.torc.commands.call.AdmissionCheck.Context.COMMAND;
import static dev.torc.commands.call.AdmissionCheck.Context.EXEC;
import static dev.torc.commands.call.AdmissionCheck.Context.QUESTION;
import static dev.torc.commands.call.AdmissionCheck.Context.QUEUED;
import static dev.torc.commands.call.AdmissionCheck.Context.RETRY;
import static dev.torc.commands.call.AdmissionCheck.Context.SCRIPT;
import static dev.torc.commands.call.AdmissionCheck.Context.SERVED;
import static dev.torc.commands.call.AdmissionCheck.Context.TIMEOUT;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.feature.combinations.CombinationChecks;
import dev.torc.commands.feature.connection.ClientList;
import dev.torc.commands.feature.crossshard.CrossShardCheck;
import dev.torc.commands.feature.formats.FormatCheck;
import dev.torc.commands.feature.hosting.HostedSessions;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.commands.feature.search.IndexBacklogCheck;
import dev.torc.commands.feature.search.SearchGroup;
import dev.torc.commands.feature.users.PermissionCheck;
import dev.torc.commands.feature.users.UserCommands;
import dev.torc.commands.feature.users.Users;

/**
 * Lists every check that a command must pass, with the contexts in which it is asked. The order decides which error a
 * client gets when several apply, and follows Redis's.
 */
final class AdmissionOrder {
    private static final AdmissionCheck.Context[] EVERY_USE = {
        COMMAND, BROADCAST, EXEC, SCRIPT, SERVED, RETRY, TIMEOUT, QUESTION
    };

    private AdmissionOrder() {}

    static void install(Call call, Demand demand, ServerChecks state, MemoryCheck memory, ScriptRules script) {
        ServerState server = call.server();
        Admission.of(call)
                // May this client send the command?
                .add(ClientChecks::request, COMMAND, BROADCAST)
                .add(HostedSessions.of(server).repeats(), COMMAND, BROADCAST, QUEUED)
                .add(script::checkCallable, SCRIPT)
                .add(SearchGroup.outsideOfMulti(), COMMAND)
                .add(RunningScripts.of(server), COMMAND, BROADCAST)
                .add(Users.of(server).gate(), EVERY_USE)
                .add(new PermissionCheck(server, who -> ClientList.describe(who, server.wallMs(), false)), EVERY_USE)
                .add(HostedSessions.of(server).applications(Users.of(server)), COMMAND, BROADCAST, EXEC, SCRIPT)
                .add(UserCommands.outsideOfMulti(), COMMAND)
                .add(new FormatCheck(server), EVERY_USE)
                .add(script::checkDeclaration, SCRIPT)
                // Does it belong on this node?
                .add(HostedSessions.of(server).role(), COMMAND, BROADCAST)
                .add(CombinationChecks.inScripts(call), SCRIPT)
                .add(script.reach(), SCRIPT)
                .add(SlotCheck.of(call), COMMAND, BROADCAST, QUEUED, SCRIPT, RETRY, TIMEOUT)
                .add(ClientChecks::redirect, COMMAND, QUEUED)
                .add(new CrossShardCheck(server), COMMAND)
                .add(CombinationChecks.ofCommands(call), COMMAND, EXEC)
                .add(demand, COMMAND) // for EXEC: admits each QUEUED command, and adds up what they need
                .add(state.failover(), COMMAND)
                .add(Maintenance.of(server), COMMAND)
                .add(HandOverNotices.of(server), COMMAND)
                // Is the server able to run it?
                .add(new CompressionCheck(server, demand, memory), COMMAND)
                .add(memory, COMMAND)
                .add(state::diskAndRole, COMMAND, QUEUED, RETRY)
                .add(script::checkFirstWrite, SCRIPT)
                .add(ClientChecks::mode, COMMAND)
                // Does it have to wait?
                .add(state::pause, COMMAND)
                .add(state::journal, COMMAND)
                .add(new IndexBacklogCheck(server), COMMAND, QUEUED)
                .add(SsdPrefetch.of(call), COMMAND);
    }
}
