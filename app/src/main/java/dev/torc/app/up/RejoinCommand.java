package dev.torc.app.up;

import java.io.IOException;
import picocli.CommandLine.Command;

/** {@code torc cluster rejoin}. */
@Command(
        name = "rejoin",
        description = "Set this machine's data aside, and join the cluster of the other 'torc up' machines.",
        footer = {"", "Use it when torc cluster status reports the data of different clusters. No data is deleted."})
public final class RejoinCommand extends MachineCommand {
    @Override
    void run(UpDirectory directory) throws IOException {
        confirm("This machine will set its data aside, and copy that of the other cluster.");
        terminal.println(Order.REJOIN.give(directory));
    }
}
