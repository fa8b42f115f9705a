package dev.torc.commands.call.spec;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this server: all specs with a handler, and containers such as CONFIG if a subcommand has one.
 * Immutable; look-ups by address allocate nothing.
 *
 * @param <H> the type of handlers
 */
public final class CommandTable<H> {
    private final NameIndex commands;
    private final Set<String> specNames;
    private final @Nullable H[] handlers;

    private CommandTable(NameIndex commands, Set<String> specNames, @Nullable H[] handlers) {
        this.commands = commands;
        this.specNames = specNames;
        this.handlers = handlers;
    }

    public static <H> Builder<H> builder() {
        return new Builder<>();
    }

    /**
     * Returns the same commands under other names. As in Redis, COMMAND and INFO still use the old ones.
     *
     * @param names new names by the commands' own names, both in lower case; "" removes a command
     */
    public CommandTable<H> renamed(Map<String, String> names) {
        Map<String, CommandSpec> renamed = new LinkedHashMap<>();
        for (CommandSpec spec : all()) {
            String name = names.getOrDefault(spec.name(), spec.name());
            if (!name.isEmpty()) {
                renamed.put(name, spec);
            }
        }
        return new CommandTable<>(new NameIndex(renamed), specNames, handlers);
    }

    /** Returns the command with this name in the specs, whatever its name is here, or null. */
    public @Nullable CommandSpec own(String name) {
        return all().stream()
                .filter(spec -> spec.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the command whose name, in any case, is at an address, or null. Of a container it returns the container.
     */
    public @Nullable CommandSpec lookup(long address, int length) {
        return commands.find(address, length);
    }

    /** Returns the command with a name, in any case, or null. */
    public @Nullable CommandSpec lookup(String name) {
        return commands.find(name);
    }

    /** Returns the command or subcommand with a full name such as {@code config|get}, in any case, or null. */
    public @Nullable CommandSpec lookupFullName(String fullName) {
        int bar = fullName.indexOf('|');
        if (bar < 0) {
            return lookup(fullName);
        }
        CommandSpec container = lookup(fullName.substring(0, bar));
        return container == null ? null : container.subcommand(fullName.substring(bar + 1));
    }

    /**
     * Returns the command that the words call, or null if there is none. It is the subcommand if the first word is a
     * container and there is a second word. {@link Rejection} has the error.
     */
    public @Nullable CommandSpec resolve(Arguments args) {
        CommandSpec spec = commands.find(args.address(0), args.length(0));
        if (spec == null || !spec.hasSubcommands() || args.count() < 2) {
            return spec;
        }
        return spec.subcommand(args.address(1), args.length(1));
    }

    /** Whether there is a spec with this full name in lower case, with or without a handler. */
    public boolean hasSpec(String fullName) {
        return specNames.contains(fullName);
    }

    /** Returns the command's handler, or null for a container. */
    public @Nullable H handler(CommandSpec spec) {
        return handlers[spec.index()];
    }

    /** Returns all commands without subcommands. */
    public Collection<CommandSpec> all() {
        return commands.all();
    }

    /** Returns a number above every {@link CommandSpec#index}. */
    public int indexLimit() {
        return handlers.length;
    }

    public static final class Builder<H> {
        private final Map<String, CommandSpec> specs = SpecReader.readAll();
        private final @Nullable H[] handlers = newArray(specs.size());

        private Builder() {}

        /**
         * Attaches a handler.
         *
         * @param fullName as in the specs: {@code get}, {@code config|get}
         * @throws IllegalArgumentException if there is no such spec, or it has a handler
         */
        public Builder<H> register(String fullName, H handler) {
            CommandSpec spec = specs.get(fullName);
            if (spec == null || handlers[spec.index()] != null) {
                throw new IllegalArgumentException(
                        (spec == null ? "no command spec: " : "command has a handler: ") + fullName);
            }
            handlers[spec.index()] = handler;
            return this;
        }

        /** Attaches a handler to every spec that has none, for tools and tests. */
        public Builder<H> registerRest(H handler, Predicate<CommandSpec> wanted) {
            for (CommandSpec spec : specs.values()) {
                if (handlers[spec.index()] == null && wanted.test(spec)) {
                    handlers[spec.index()] = handler;
                }
            }
            return this;
        }

        public CommandTable<H> build() {
            Map<String, CommandSpec> commands = new LinkedHashMap<>();
            Map<String, CommandSpec> subcommands = new LinkedHashMap<>();
            CommandSpec[] inOrder = specs.values().toArray(CommandSpec[]::new);
            for (int i = 0; i < inOrder.length; i++) {
                CommandSpec spec = inOrder[i];
                subcommands.clear();
                // A container's subcommands follow it in its file.
                for (int j = i + 1; j < inOrder.length && inOrder[j].container() == spec; j++) {
                    if (handlers[j] != null) {
                        subcommands.put(inOrder[j].name(), inOrder[j]);
                    }
                }
                if (!subcommands.isEmpty()) {
                    spec.attach(new NameIndex(subcommands));
                }
                if (spec.container() == null && (handlers[i] != null || spec.hasSubcommands())) {
                    commands.put(spec.name(), spec);
                }
            }
            return new CommandTable<>(new NameIndex(commands), Set.copyOf(specs.keySet()), handlers.clone());
        }

        @SuppressWarnings("unchecked") // Only ever holds what register() is given.
        private static <H> @Nullable H[] newArray(int length) {
            return (@Nullable H[]) new Object[length];
        }
    }
}
