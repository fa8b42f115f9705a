package dev.torc.commands.execution;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandHandler;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.InnerCommands;
import dev.torc.commands.call.ScriptClock;
import dev.torc.commands.call.ScriptFlag;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.stats.KeySampler;
import dev.torc.commands.feature.stats.Monitors;
import dev.torc.protocol.reply.Output;
import dev.torc.protocol.reply.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the commands of scripts under the locks of the script. One per event loop. */
final class ScriptedCommands implements InnerCommands {
    private static final String UNKNOWN = "ERR Unknown Redis command called from script";
    private static final String WRONG_ARITY = "ERR Wrong number of args calling Redis command from script";

    private final CommandRegistry registry;
    private final Call call;
    private final Execution execution;
    private final Admission admission;
    private final ScriptRules rules;
    private final Monitors monitors;
    private final ScriptClock clock;
    private final FastPath fastPath;
    private boolean wasShort;

    ScriptedCommands(Call call, Execution execution, ScriptRules rules) {
        this.registry = call.server().commands();
        this.rules = rules;
        this.fastPath = new FastPath(call.server());
        this.clock = ScriptClock.of(call);
        this.monitors = Monitors.of(call.server());
        this.call = call;
        this.execution = execution;
        this.admission = Admission.of(call);
    }

    @Override
    public @Nullable String begin(@Nullable Set<ScriptFlag> flags, List<CommandSpec> foreseen) {
        if (monitors.any()) {
            monitors.feed(call, call.nowMs());
        }
        clock.scriptBegins();
        fastPath.close();
        wasShort = true;
        return rules.reach().beginScript(call, foreseen) instanceof String refusal ? refusal : rules.begin(flags);
    }

    @Override
    public void passOn(String error) {
        String line = "-" + error.replace('\r', ' ').replace('\n', ' ') + "\r\n";
        call.reply().encoded(line.getBytes(StandardCharsets.ISO_8859_1));
        execution.errorPassedOn();
    }

    @Override
    public Permission permission(long[] addresses, int[] lengths, int count) {
        Call.Request outer = call.request();
        try {
            call.arguments(addresses, lengths, 0, count);
            CommandSpec spec = registry.table().resolve(call);
            if (spec == null || !spec.allowsArguments(count)) {
                return spec == null ? Permission.UNKNOWN_COMMAND : Permission.WRONG_ARITY;
            }
            call.begin(call.client(), spec, call.nowMs());
            return admission.permits() ? Permission.GRANTED : Permission.DENIED;
        } finally {
            call.request(outer);
        }
    }

    @Override
    public boolean run(long[] addresses, int[] lengths, int count, Output to, int protocol) {
        Call.Request outer = call.request();
        Client client = call.client();
        long nowMs = call.nowMs();
        boolean inExec = client.inExec();
        Reply reply = call.reply();
        Output outerOutput = reply.output();
        int outerProtocol = reply.isResp3() ? 3 : 2;
        try {
            wasShort = false;
            client.inExec(true);
            call.inScript(true);
            reply.begin(to, protocol);
            call.arguments(addresses, lengths, 0, count);
            CommandSpec spec = registry.table().resolve(call);
            CommandHandler handler = spec == null ? null : registry.handler(spec);
            if (spec == null || handler == null || !spec.allowsArguments(count)) {
                reject(spec == null ? UNKNOWN : WRONG_ARITY, spec);
                return false;
            }
            return admitAndRun(client, spec, handler, nowMs) && spec.isWrite();
        } finally {
            client.inExec(inExec);
            call.inScript(false);
            reply.begin(outerOutput, outerProtocol);
            call.begin(client, outer.spec(), nowMs);
            call.request(outer);
        }
    }

    /** Checks and runs the command that the call points at. Returns false if it is refused. */
    private boolean admitAndRun(Client client, CommandSpec spec, CommandHandler handler, long nowMs) {
        long hash = call.hashOfKey(spec);
        boolean isSmall = call.requestBytes() < KeySampler.LARGE_REQUEST;
        boolean isRepeat = isSmall && fastPath.isOpenFor(spec);
        call.begin(client, spec, nowMs);
        Verdict verdict = isRepeat
                ? admission.ask(fastPath.checksFor(spec), hash, AdmissionCheck.Context.SCRIPT)
                : admission.check(hash, AdmissionCheck.Context.SCRIPT);
        if (verdict instanceof Verdict.Refuse refusal) {
            reject(refusal.error(), spec);
            return false;
        }
        wasShort = isRepeat || isSmall && registry.isShort(spec);
        if (isRepeat) {
            execution.runShortLocked(spec, handler, hash);
            return true;
        }
        if (!wasShort) {
            fastPath.close();
        } else if (execution.isUnwatched()) {
            fastPath.openFor(spec, admission);
        }
        execution.runLocked(spec, handler, hash, nowMs);
        return true;
    }

    @Override
    public boolean holdsAllLocks() {
        return Objects.requireNonNull(execution.held()).hasAll();
    }

    @Override
    public boolean wasShort() {
        return wasShort;
    }

    /** Refuses an inner command. The script may catch the error, so its own command has not failed yet. */
    private void reject(String error, @Nullable CommandSpec spec) {
        execution.reject(error, spec);
        execution.errorWasNested();
    }
}
