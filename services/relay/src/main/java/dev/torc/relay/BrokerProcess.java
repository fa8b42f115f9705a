package dev.torc.relay;

import java.io.IOException;

/**
 * The main class of {@link LocalBroker}'s process: Kafka's own, which ends when the process that started it has ended,
 * and so the standard input too.
 */
final class BrokerProcess {
    private BrokerProcess() {}

    /** @param args Kafka's: the file with its settings */
    public static void main(String[] args) throws ReflectiveOperationException {
        Thread.ofPlatform().name("parent").daemon().start(() -> {
            try {
                while (System.in.read() >= 0) {
                    // The input has no content. Only its end matters.
                }
            } catch (IOException e) {
                System.err.println("The parent is gone: " + e.getMessage());
            }
            System.exit(0);
        });
        Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) args);
    }
}
