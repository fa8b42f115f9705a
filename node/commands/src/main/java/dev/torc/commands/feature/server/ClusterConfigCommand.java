package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.users.PermissionCheck;
import dev.torc.commands.feature.users.User;
import dev.torc.commands.feature.users.Users;
import dev.torc.settings.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** TORC CONFIG: lists and changes the {@link StoredSettings}. */
final class ClusterConfigCommand {
    private static final int FIRST_NAME = 3;

    private ClusterConfigCommand() {}

    static void run(Call call) {
        ConfigCommand.redactSecrets(call, FIRST_NAME); // also when the command runs again for its reply
        ClusterChange.around(ClusterConfigCommand::begin).run(call);
    }

    private static void begin(Call call) {
        if (!ClusterChange.isNeeded(call.server())) {
            throw new CommandException("ERR this server is not a cluster node: use CONFIG SET and CONFIG REWRITE");
        }
        StoredSettings stored = StoredSettings.of(call.server());
        if (call.is(2, "get") && call.count() == FIRST_NAME) {
            requirePermission(call, "config|get");
            Map<String, String> values = stored.values();
            call.reply().map(values.size());
            values.forEach(call.reply()::field);
        } else {
            requirePermission(call, "config|set");
            if (call.is(2, "set") && call.client().hidesShards()) {
                requireValid(call.texts(FIRST_NAME)); // the proxy's client has sent CONFIG SET
            }
            stored.change(call, changes(call));
        }
    }

    private static Map<String, Optional<String>> changes(Call call) {
        List<String> words = call.texts(FIRST_NAME);
        Map<String, Optional<String>> changes = new LinkedHashMap<>();
        if (call.is(2, "unset")) {
            words.forEach(name -> changes.put(name, Optional.empty()));
        } else if (call.is(2, "set") && words.size() % 2 == 0) {
            changes.putAll(pairs(words));
        }
        if (changes.isEmpty()) {
            throw new CommandException("ERR syntax error (expected: GET, SET name value ..., or UNSET name ...)");
        }
        return changes;
    }

    /** CONFIG SET of a client that sees the cluster as one server. Invalid values get a server's own errors. */
    static void setForHostedClient(Call call) {
        requireValid(call.texts(2));
        StoredSettings.of(call.server()).change(call, pairs(call.texts(2)));
    }

    private static void requireValid(List<String> namesAndValues) {
        if (new Settings(".").set(namesAndValues, false) instanceof String error) {
            throw new CommandException(error);
        }
    }

    private static Map<String, Optional<String>> pairs(List<String> words) {
        Map<String, Optional<String>> values = new LinkedHashMap<>();
        for (int i = 0; i < words.size(); i += 2) {
            values.put(words.get(i), Optional.of(words.get(i + 1)));
        }
        return values;
    }

    /** Keeps this command from being a way around an ACL rule or a {@code rename-command} that restricts CONFIG. */
    private static void requirePermission(Call call, String fullName) {
        CommandSpec spec = call.server().commands().table().lookupFullName(fullName);
        if (spec == null) {
            throw new CommandException("ERR TORC CONFIG is disabled, because rename-command hides CONFIG");
        }
        User user = Users.of(call.server()).find(call.client().user());
        if (!call.client().member()
                && (user == null
                        || new PermissionCheck(call.server(), Client::user).dryRun(user, spec, call, call.db())
                                != null)) {
            throw new CommandException("NOPERM TORC CONFIG also requires permission to run '" + fullName + "'");
        }
    }
}
