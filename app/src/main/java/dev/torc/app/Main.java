package dev.torc.app;

import dev.torc.app.logging.LogProvider;
import dev.torc.app.process.Lifeline;
import dev.torc.server.Preload;
import java.util.Arrays;
import java.util.List;

/**
 * The entry point of every {@code torc} process. {@code server} does not use picocli: its arguments have redis-server's
 * form ({@code my.conf --save "" --port 7000}), which the server parses itself, and it starts faster without a second
 * parser.
 */
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        LogProvider.choose();
        Lifeline.follow();
        HeapTrimmer.start(HeapTrimmer.INTERVAL);
        System.exit(run(args));
    }

    /**
     * Rewrites {@code torc version} and {@code torc help cluster try} to forms that picocli understands. It knows only
     * one word after {@code help}.
     */
    static String[] asMeant(String... args) {
        if (args.length == 1 && args[0].equals("version")) {
            return new String[] {"--version"};
        }
        if (args.length > 2 && args[0].equals("help")) {
            String[] words = Arrays.copyOfRange(args, 1, args.length + 1);
            words[args.length - 1] = "--help";
            return words;
        }
        return args;
    }

    /** Runs one command to its end and returns the exit code of the process. */
    static int run(String... args) {
        if (args.length > 0 && args[0].equals(ServerCommand.NAME)) {
            Preload.begin();
            return ServerCommand.run(List.of(args).subList(1, args.length));
        }
        return TorcCommand.execute(TorcCommand.line(), args);
    }
}
