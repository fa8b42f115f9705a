package dev.torc.app.cluster;

import dev.torc.app.logging.LogProvider;
import dev.torc.app.logging.Logging;
import dev.torc.app.process.Lifeline;
import dev.torc.app.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The main class of a part that runs in its own process. When the process that started it ends, the standard input
 * ends, and so does this process.
 */
final class TryProcess {
    private TryProcess() {}

    /** @param args the part's name, then the plan's arguments */
    public static void main(String[] args) throws InterruptedException {
        LogProvider.choose();
        System.exit(run(args[0], TryPlan.parse(List.of(args).subList(1, args.length))));
    }

    private static int run(String name, TryPlan plan) throws InterruptedException {
        Lifeline.follow();
        CountDownLatch end = Signals.latch("TERM");
        try {
            Path directory = Files.createDirectories(plan.directory(name));
            Logging.toFile(directory.resolve("torc.log"));
            try (TryPart part = TryPart.start(plan, name)) {
                Thread.ofVirtual().start(() -> {
                    try {
                        part.awaitEnd();
                        end.countDown();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
                end.await();
                return 0;
            }
        } catch (IOException e) {
            System.err.println(name + ": " + e.getMessage());
            return 1;
        }
    }
}
