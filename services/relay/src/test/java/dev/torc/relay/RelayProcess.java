package dev.torc.relay;

import picocli.CommandLine;

/** Runs {@code torc relay} in a process of its own. */
final class RelayProcess {
    private RelayProcess() {}

    public static void main(String[] args) {
        System.exit(new CommandLine(new RelayCommand()).execute(args));
    }
}
