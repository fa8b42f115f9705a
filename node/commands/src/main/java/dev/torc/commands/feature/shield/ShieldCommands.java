package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.feature.shield.ActiveRule.Counter;
import dev.torc.commands.feature.shield.ActiveRule.Source;
import dev.torc.protocol.reply.Reply;
import dev.torc.settings.InvalidValueException;
import dev.torc.settings.ShieldRule;
import java.util.List;

/** SHIELD: the rules, and where more would help. */
public final class ShieldCommands {
    /** The fields of a rule in SHIELD LIST, beside its figures. */
    private static final int FIELDS = 7;

    private ShieldCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("shield|add", Locking.ALL, ClusterChange.around(ShieldCommands::add))
                .on("shield|remove", Locking.ALL, ClusterChange.around(ShieldCommands::remove))
                .waitOnlyIf(call -> ClusterChange.isNeeded(call.server()), "shield|add", "shield|remove")
                .on("shield|list", Locking.NONE, ShieldCommands::list);
        SuggestCommand.register(commands);
    }

    private static void add(Call call) {
        List<ShieldRule> added;
        try {
            added = ShieldRule.parse(call.texts(2));
        } catch (InvalidValueException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
        StoredRules rules = Shield.of(call.server()).store();
        rules.definitions.change(call, changes -> rules.add(added, changes));
    }

    private static void remove(Call call) {
        List<String> patterns = call.texts(2);
        Shield shield = Shield.of(call.server());
        shield.store().definitions.change(call, changes -> {
            for (ActiveRule active : shield.rules()) {
                if (active.source() != Source.STORED
                        && patterns.contains(active.rule().pattern())) {
                    return new Failure(
                            "ERR the rule '" + active.rule().pattern() + "' comes from the setting shield of "
                                    + (active.source() == Source.SETTING ? "this server" : "another node")
                                    + " (expected: a stored rule; take this one out of the setting)");
                }
            }
            return shield.store().remove(patterns, changes);
        });
    }

    private static void list(Call call) {
        List<ActiveRule> rules = Shield.of(call.server()).rules();
        Reply reply = call.reply();
        reply.array(rules.size());
        for (ActiveRule active : rules) {
            ShieldRule rule = active.rule();
            reply.map(FIELDS + Counter.values().length);
            reply.field("pattern", rule.pattern());
            reply.field("source", active.source().word());
            reply.field("within", rule.withinMs());
            reply.field("strict", rule.isStrict() ? 1 : 0);
            for (Counter figure : Counter.values()) {
                reply.field(figure.word(), active.figure(figure));
            }
            reply.field("usual-load-ms", active.history.usualMs());
            reply.field("adaptive", rule.isAdaptive() ? 1 : 0);
            reply.field("window-ms", active.windowMs());
        }
    }
}
