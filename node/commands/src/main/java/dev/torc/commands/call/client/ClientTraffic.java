package dev.torc.commands.call.client;

/** Counts what one client has sent, got and run. One thread writes at a time; others may read slightly old values. */
public final class ClientTraffic {
    private long inputBytes;
    private long outputBytes;
    private long commands;

    public void received(int bytes) {
        inputBytes += bytes;
    }

    public void sent(int bytes) {
        outputBytes += bytes;
    }

    /** Counts a command that has run to its end, also within a transaction or a script. */
    public void countCommand() {
        commands++;
    }

    public long inputBytes() {
        return inputBytes;
    }

    public long outputBytes() {
        return outputBytes;
    }

    public long commands() {
        return commands;
    }
}
