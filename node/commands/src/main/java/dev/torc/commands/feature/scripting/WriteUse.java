package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a script without a shebang may write: unless each {@code redis.call} names a command that does not.
 */
final class WriteUse extends SyntaxWalk {
    private final CommandRegistry commands;
    private boolean mayWrite;

    private WriteUse(CommandRegistry commands) {
        this.commands = commands;
    }

    static boolean mayWrite(CommandRegistry commands, FunctionBody script) {
        WriteUse walk = new WriteUse(commands);
        walk.function(script);
        return walk.mayWrite;
    }

    @Override
    void call(Expression.Call call) {
        if (!KeyUse.isCall(call.function()) || call.arguments().isEmpty()) {
            super.call(call);
            return;
        }
        mayWrite |= !(KeyUse.constantText(call.arguments().getFirst()) instanceof String name
                && commands.table().lookup(name) instanceof CommandSpec spec
                && !spec.isWrite()
                && !spec.hasSubcommands());
        expressions(call.arguments());
    }

    @Override
    void expression(@Nullable Expression expression) {
        if (expression instanceof Expression.Index index && KeyUse.isRedis(index.object())) {
            mayWrite |= KeyUse.isCall(index) || KeyUse.constantText(index.key()) == null; // local call = redis.call
        } else if (expression != null && KeyUse.isRedis(expression)) {
            mayWrite = true;
        } else {
            super.expression(expression);
        }
    }
}
