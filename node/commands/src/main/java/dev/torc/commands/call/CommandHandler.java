package dev.torc.commands.call;

/** Runs one command. Its name, arity, permissions and memory were checked before. */
@FunctionalInterface
public interface CommandHandler {
    /**
     * Runs the command and writes its reply, or throws a {@link CommandException}. The partitions of its keys are
     * locked as its {@link Locking} says. Must neither block nor keep an address after it returns.
     */
    void run(Call call);

    /**
     * Wraps a handler that opens collections ({@link Call#open}), so that they are closed after it, under the same
     * locks.
     */
    static CommandHandler onCollections(CommandHandler handler) {
        return call -> {
            try {
                handler.run(call);
            } finally {
                call.closeCollections();
            }
        };
    }
}
