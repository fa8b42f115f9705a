package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.spec.AclCategory;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.LaterArguments;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subcommands of ACL. */
public final class UserCommands {
    private static final int PASSWORD_BITS = 256;
    private static final int PASSWORD_BITS_MAX = 4096;
    private static final int LOG_ENTRIES = 10;
    private static final String NO_FILE =
            "ERR This Redis instance is not configured to use an ACL file. You may want to"
                    + " specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a Redis"
                    + " configuration file set) in order to store users in the Redis configuration.";

    private UserCommands() {}

    public static AdmissionCheck outsideOfMulti() {
        return ClusterChange.outsideOfMulti("acl|setuser", "acl|deluser");
    }

    /** Attaches the group's handlers. */
    public static void register(CommandRegistry.Builder commands) {
        commands.on("acl|whoami", call -> call.reply().bulk(call.client().user()))
                .on("acl|users", UserCommands::users)
                .on("acl|list", UserCommands::list)
                .on("acl|getuser", UserCommands::getUser)
                .on("acl|setuser", Locking.ALL, ClusterChange.around(UserCommands::setUser))
                .on("acl|deluser", Locking.ALL, ClusterChange.around(UserCommands::deleteUser))
                .on("acl|cat", UserCommands::categories)
                .on("acl|genpass", UserCommands::newPassword)
                .on("acl|log", UserCommands::log)
                .on("acl|dryrun", UserCommands::dryRun)
                .on("acl|load", UserCommands::load)
                .on("acl|save", UserCommands::save)
                .on("torc|as", ProxiedUser::begin);
    }

    // ---- who there is

    private static void users(Call call) {
        List<User> all = Users.of(call.server()).all();
        call.reply().texts(all.stream().map(User::name).toList());
    }

    private static void list(Call call) {
        if (!Users.of(call.server()).gate().isOpen()) {
            throw new CommandException(UserGate.UNKNOWN); // a proxy would take this node's own users for the cluster's
        }
        call.reply().texts(Users.of(call.server()).list());
    }

    private static void getUser(Call call) {
        Reply reply = call.reply();
        User user = Users.of(call.server()).find(call.text(2));
        if (user == null) {
            reply.nullValue();
            return;
        }
        List<Permissions> rights = user.allRights().toList();
        String limits = user.limitRules();
        reply.map(fields(rights.getFirst()) + (limits.isEmpty() ? 3L : 4L));
        reply.bulk("flags");
        reply.set(user.flags().size());
        user.flags().forEach(reply::bulk);
        reply.bulk("passwords");
        reply.texts(user.passwordHashes());
        if (!limits.isEmpty()) {
            reply.field("limits", limits);
        }
        describe(reply, rights.getFirst());
        reply.bulk("selectors");
        reply.array(rights.size() - 1L);
        for (Permissions selector : rights.subList(1, rights.size())) {
            reply.map(fields(selector));
            describe(reply, selector);
        }
    }

    /** Returns the number of fields that {@link #describe(Reply, Permissions)} writes. */
    private static int fields(Permissions rights) {
        return rights.databaseRules().isEmpty() ? 3 : 4;
    }

    private static void describe(Reply reply, Permissions rights) {
        reply.field("commands", rights.commandRules());
        reply.field("keys", rights.keyRules());
        reply.field("channels", rights.channelRules());
        if (!rights.databaseRules().isEmpty()) {
            reply.field("databases", rights.databaseRules());
        }
    }

    // ---- changes

    private static void setUser(Call call) {
        for (int i = 2; i < call.count(); i++) {
            call.redact(i);
        }
        String name = call.text(2);
        if (!RuleText.isWord(name)) {
            throw new CommandException("ERR Usernames can't contain spaces or null characters");
        }
        List<String> words = call.texts(3);
        try {
            List<String> rules = RuleText.join(words);
            if (ClusterChange.isNeeded(call.server())) {
                ClusterUsers users = ClusterUsers.of(call.server());
                ClusterChange.begin(call, changes -> users.set(name, rules, changes));
                return;
            }
            Users.of(call.server()).set(name, rules);
            call.reply().ok();
        } catch (RuleException e) {
            call.reply().error("ERR " + e.reason());
        }
    }

    private static void deleteUser(Call call) {
        Users users = Users.of(call.server());
        List<String> names = call.texts(2);
        if (names.contains(User.DEFAULT)) {
            throw new CommandException("ERR The 'default' user cannot be removed");
        }
        if (ClusterChange.isNeeded(call.server())) {
            ClusterUsers shared = ClusterUsers.of(call.server());
            ClusterChange.begin(call, changes -> shared.delete(names, changes));
            return;
        }
        if (names.contains(call.client().user())) {
            call.client().closeAfterReply(true);
        }
        int deleted = 0;
        for (String name : names) {
            deleted += users.delete(name) ? 1 : 0;
        }
        call.reply().integer(deleted);
    }

    private static void load(Call call) {
        String file = call.server().settings().security.aclFile.value();
        if (file.isEmpty()) {
            throw new CommandException(NO_FILE);
        }
        try {
            List<String> faults = Users.of(call.server())
                    .replaceAll(call.server().process().readUsers().lines().toList());
            if (!faults.isEmpty()) {
                throw new CommandException("ERR " + file + ":" + String.join(" ", faults)
                        + " WARNING: ACL errors detected, no change to the previously active ACL rules was performed");
            }
            call.reply().ok();
        } catch (IOException e) {
            call.reply().error("ERR Error loading ACLs, opening file: " + e.getMessage());
        }
    }

    private static void save(Call call) {
        if (call.server().settings().security.aclFile.value().isEmpty()) {
            throw new CommandException(NO_FILE);
        }
        try {
            call.server()
                    .process()
                    .writeUsers(String.join("\n", Users.of(call.server()).lines()) + "\n");
            call.reply().ok();
        } catch (IOException e) {
            call.server().log().warn("ACL SAVE failed: {}", e.toString());
            call.reply()
                    .error("ERR There was an error trying to save the ACLs. Please check the server logs for more"
                            + " information");
        }
    }

    // ---- questions

    private static void categories(Call call) {
        if (call.count() > 3) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "ACL"));
        }
        if (call.count() == 2) {
            call.reply()
                    .texts(Stream.of(AclCategory.values())
                            .map(AclCategory::wireName)
                            .toList());
            return;
        }
        AclCategory category = AclCategory.of(call.text(2));
        if (category == null) {
            throw new CommandException("ERR Unknown category '" + call.text(2) + "'");
        }
        List<String> names = call.server().commands().table().all().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream()))
                .filter(spec -> spec.in(category))
                .map(CommandSpec::fullName)
                .toList();
        call.reply().texts(names);
    }

    private static void newPassword(Call call) {
        if (call.count() > 3) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "ACL"));
        }
        long bits = call.count() == 3 ? call.requireInteger(2) : PASSWORD_BITS;
        if (bits <= 0 || bits > PASSWORD_BITS_MAX) {
            throw new CommandException(
                    "ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
                            + " number up to 4096");
        }
        int digits = (int) ((bits + 3) / 4);
        byte[] random = call.server().process().secureRandom((digits + 1) / 2);
        call.reply().bulk(HexFormat.of().formatHex(random).substring(0, digits));
    }

    private static void log(Call call) {
        RefusalLog log = Users.of(call.server()).log();
        if (call.count() > 3) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "ACL"));
        }
        if (call.count() == 3 && call.is(2, "reset")) {
            log.clear();
            call.reply().ok();
            return;
        }
        long count = call.count() == 3 ? Math.max(0, call.requireInteger(2)) : LOG_ENTRIES;
        List<RefusalLog.Entry> entries = log.newest(count);
        call.reply().array(entries.size());
        for (RefusalLog.Entry entry : entries) {
            describe(call.reply(), entry, call.server().wallMs());
        }
    }

    private static void describe(Reply reply, RefusalLog.Entry entry, long nowMs) {
        reply.map(10);
        reply.field("count", entry.count());
        reply.field("reason", entry.reason());
        reply.field("context", entry.context());
        reply.field("object", entry.object());
        reply.field("username", entry.user());
        reply.bulk("age-seconds");
        reply.doubleValue((nowMs - entry.atMs()) / 1000.0);
        reply.field("client-info", entry.client());
        reply.field("entry-id", entry.id());
        reply.field("timestamp-created", entry.firstMs());
        reply.field("timestamp-last-updated", entry.atMs());
    }

    private static void dryRun(Call call) {
        User user = Users.of(call.server()).find(call.text(2));
        if (user == null) {
            throw new CommandException("ERR User '" + call.text(2) + "' not found");
        }
        LaterArguments command = new LaterArguments(call, 3);
        CommandSpec spec = call.server().commands().table().resolve(command);
        if (spec == null) {
            throw new CommandException("ERR Command '" + call.text(3) + "' not found");
        }
        if (!spec.allowsArguments(command.count())) {
            throw new CommandException(
                    "ERR wrong number of arguments for '" + spec.fullName().toLowerCase(Locale.ROOT) + "' command");
        }
        @Nullable String refusal = new PermissionCheck(call.server(), unlogged -> "").dryRun(user, spec, command, call.db());
        if (refusal == null) {
            call.reply().ok();
        } else {
            call.reply().bulk(refusal);
        }
    }
}
