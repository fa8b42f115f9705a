package dev.torc.commands.call.spec;

/** The arguments from a certain one on, as a command of their own. */
public record LaterArguments(Arguments all, int first) implements Arguments {
    @Override
    public int count() {
        return all.count() - first;
    }

    @Override
    public long address(int i) {
        return all.address(first + i);
    }

    @Override
    public int length(int i) {
        return all.length(first + i);
    }
}
