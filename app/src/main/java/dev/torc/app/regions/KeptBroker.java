package dev.torc.app.regions;

import dev.torc.relay.LocalBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A Kafka broker that is started again when somebody kills it, some seconds later, so that the lag can be watched. */
final class KeptBroker implements AutoCloseable {
    private static final long LOOK_MS = 200;
    private static final long DOWN_MS = TimeUnit.SECONDS.toMillis(10);

    private final Path jars;
    private final int port;
    private final Path directory;
    private final Consumer<String> news;
    private final Thread thread;
    private volatile LocalBroker broker;
    private volatile boolean closing;

    /**
     * Starts the broker.
     *
     * @param port the next one is needed too
     * @param news gets a message when it ends and when it is there again
     */
    KeptBroker(Path jars, int port, Path directory, Consumer<String> news) throws IOException {
        this.jars = jars;
        this.port = port;
        this.directory = directory;
        this.news = news;
        this.broker = start();
        this.thread = Thread.ofPlatform().name("kafka").daemon().start(this::run);
    }

    private LocalBroker start() throws IOException {
        return LocalBroker.start(jars, port, port + 1, directory);
    }

    String address() {
        return broker.address();
    }

    /** Returns the process's id; 0 while there is none. */
    long pid() {
        return broker.pid();
    }

    private void run() {
        try {
            while (!closing) {
                Thread.sleep(LOOK_MS);
                if (broker.pid() == 0 && !closing) {
                    news.accept(
                            "Kafka has exited. Restarting it in " + TimeUnit.MILLISECONDS.toSeconds(DOWN_MS) + " s");
                    Thread.sleep(DOWN_MS);
                    broker = start();
                    news.accept("Kafka is there again");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            news.accept(e.getMessage());
        }
    }

    @Override
    public void close() {
        closing = true;
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        broker.close();
    }
}
