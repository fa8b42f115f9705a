package dev.torc.commands.feature.users;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.commands.call.spec.KeyFinder;
import dev.torc.commands.call.spec.KeyPositions;
import org.jspecify.annotations.Nullable;

/**
 * Checks commands by the lines of ACL LIST. Serves a process that knows the users of other servers. Not thread-safe.
 */
public final class UserCheck {
    private static final String BEGINNING = "user ";

    private final KeyPositions keys = new KeyPositions();
    private final int[] wrong = {0};

    /**
     * Reads a line of ACL LIST.
     *
     * @throws RuleException if a rule is unknown, for example because a later version wrote it
     */
    public static User read(String line, CommandTable<?> table) throws RuleException {
        int name = BEGINNING.length();
        int rules = line.indexOf(' ', name);
        if (!line.startsWith(BEGINNING) || rules < 0) {
            throw new RuleException("a line without a user");
        }
        User user = new User(line.substring(name, rules), table, false);
        for (String rule : RuleText.split(line.substring(rules + 1))) {
            user.apply(rule, false);
        }
        return user;
    }

    /**
     * Returns the error to reply, or null if the user may run the command.
     *
     * @param db the client's database
     */
    public @Nullable String refusal(User user, CommandSpec spec, Arguments arguments, int db) {
        if (user.isUnrestricted()) {
            return null;
        }
        KeyFinder.find(spec, arguments, keys);
        Permissions.Verdict verdict = user.verdict(spec, arguments, keys, db, wrong);
        return verdict == Permissions.Verdict.ALLOWED
                ? null
                : verdict.error(user.name(), spec, AdmissionCheck.Context.COMMAND);
    }
}
