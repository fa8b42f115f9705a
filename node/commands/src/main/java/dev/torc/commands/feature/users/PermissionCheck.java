package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.SortOptions;
import dev.torc.commands.call.spec.Trait;
import dev.torc.memory.Memory;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Refuses commands that the client's user has no permission to run. An unrestricted default user skips the check. */
public final class PermissionCheck implements AdmissionCheck {
    private final ServerState server;
    private final Users users;
    private final Function<Client, String> describe;
    private final @Nullable CommandSpec exec;
    private final int[] wrong = {0};

    /** @param describe returns a client's description for the log */
    public PermissionCheck(ServerState server, Function<Client, String> describe) {
        this.server = server;
        this.users = Users.of(server);
        this.describe = describe;
        this.exec = server.commands().table().own("exec");
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        CommandSpec spec = call.spec();
        boolean standsForExec = spec.has(Trait.CROSS_SHARD) && !spec.isAdmin();
        return verdictOn(standsForExec && exec != null ? exec : spec, call, context);
    }

    /** Checks a command with the call's client and arguments. */
    Verdict verdictOn(CommandSpec spec, Call call, Context context) {
        Client client = call.client();
        if (isFree(client)) {
            return Verdict.RUN_REPEATS;
        }
        User user = users.find(client.user());
        if (user != null && user.isUnrestricted()) {
            return Verdict.RUN_REPEATS;
        }
        if (user != null && isShort(spec, call) && user.allowsShort(spec, call, client.db())) {
            return Verdict.RUN;
        }
        String error = refusalOf(client, user, spec, call, context);
        return error == null ? Verdict.RUN : Verdict.refuse(error);
    }

    @SuppressWarnings("ReferenceEquality") // the same constant, mostly; otherwise the name is looked up
    private boolean isFree(Client client) {
        return client.user() == User.DEFAULT && users.isDefaultFree() || client.member();
    }

    private @Nullable String refusalOf(
            Client client, @Nullable User user, CommandSpec spec, Arguments arguments, Context context) {
        if (user != null
                && context.isRequest()
                && !spec.isNoAuth()
                && !spec.name().equals("exec")
                && isOverLimit(user)) {
            return "QUOTA user '" + user.name() + "' may send " + user.limits().requests() + " requests per second";
        }
        if (user != null && client.proxied() && spec.name().equals("ping")) {
            return null; // the proxy itself checks whether this server answers
        }
        Permissions.Verdict verdict = verdict(user, spec, arguments, client.db());
        if (verdict == Permissions.Verdict.ALLOWED) {
            boolean runsNow = context != Context.QUESTION && client.transaction() == null;
            return user != null && runsNow ? refusalOfPatterns(user, spec, arguments, client.db()) : null;
        }
        if (context != Context.QUESTION) {
            String object = verdict == Permissions.Verdict.COMMAND
                    ? spec.fullName()
                    : Memory.toLatin1(arguments.address(wrong[0]), Math.min(arguments.length(wrong[0]), 1_000));
            users.log()
                    .add(
                            verdict.reason(),
                            logName(client, context),
                            object,
                            client.user(),
                            server.wallMs(),
                            describe.apply(client));
        }
        return verdict.error(client.user(), spec, context);
    }

    /** Returns the context as ACL LOG shows it. */
    private static String logName(Client client, Context context) {
        if (context == Context.EXEC || client.transaction() != null) {
            return "multi";
        }
        return context == Context.SCRIPT ? "lua" : "toplevel";
    }

    private @Nullable String refusalOfPatterns(User user, CommandSpec spec, Arguments arguments, int db) {
        String option = spec.mayTouchUnnamedKeys() ? SortOptions.firstWithPattern(arguments) : null;
        return option == null || user.readsAllKeys(spec, arguments, arguments.keys(spec), db)
                ? null
                : "ERR " + option + " option of SORT denied due to insufficient ACL permissions.";
    }

    private boolean isShort(CommandSpec spec, Arguments arguments) {
        return server.commands().isShort(spec) && spec.allowsArguments(arguments.count());
    }

    private boolean isOverLimit(User user) {
        return user.limits().requests() > 0 && !user.limits().admitRequest(server.wallMs());
    }

    private Permissions.Verdict verdict(@Nullable User user, CommandSpec spec, Arguments arguments, int db) {
        if (user == null) {
            return Permissions.Verdict.COMMAND;
        }
        return user.verdict(spec, arguments, arguments.keys(spec), db, wrong);
    }

    /**
     * Checks a command for ACL DRYRUN. Returns null if the user may run it.
     *
     * @param db the database that the client would use
     */
    public @Nullable String dryRun(User user, CommandSpec spec, Arguments arguments, int db) {
        Permissions.Verdict verdict = verdict(user, spec, arguments, db);
        String object = verdict == Permissions.Verdict.KEY || verdict == Permissions.Verdict.CHANNEL
                ? Memory.toLatin1(arguments.address(wrong[0]), arguments.length(wrong[0]))
                : "";
        return verdict == Permissions.Verdict.ALLOWED ? null : verdict.inFull(user.name(), spec, object);
    }
}
