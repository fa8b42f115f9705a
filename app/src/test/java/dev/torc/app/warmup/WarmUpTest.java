package dev.torc.app.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.torc.app.logging.Logging;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.protocol.client.RespClient;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

@Large
class WarmUpTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String TRACES =
            "(cmdstat_(?!info)|errorstat_|db\\d|keyspace_|e.*_keys|total_connections|master_repl_offset|rdb_saves"
                    + "|connected_|number_of_|used_memory_dataset:).*";

    /** Places in a thread's {@code stat} file, counted from behind its name. */
    private static final int NICE = 16;

    private static final int POLICY = 38;

    @TempDir
    Path folder;

    @Test
    void theRealServerShowsNothingOfItButThatItIsWarm() throws Exception {
        Logging.setLevel("notice"); // other tests of this JVM run commands that silence the log
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        try (WarmUp warmUp = new WarmUp(5);
                RealServer real = RealServer.start(folder, warmUp, "appendonly yes\nnotify-keyspace-events KEA");
                RespClient client = real.connect();
                RespClient listener = real.connect()) {
            listener.call("PSUBSCRIBE", "*");
            // The journal's thread writes the head of its first file beside the start.
            await().atMost(PATIENCE).until(() -> files().stream().noneMatch(file -> file.endsWith(".log 0")));
            List<String> traces = traces(client);
            List<String> files = files();
            assertThat(client.call("INFO", "server").text()).contains("warm:0");
            assertThat(health(real)).isEqualTo(503);
            log.start();
            root.addAppender(log);

            warmUp.begin(real.server().state());
            await().atMost(PATIENCE).until(warmUp::isWarm);

            assertThat(log.list)
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .singleElement()
                    .asString()
                    .endsWith("by a rehearsal");
            assertThat(client.call("INFO", "server").text()).contains("warm:1");
            assertThat(health(real)).isEqualTo(200);
            assertThat(traces(client)).isEqualTo(traces);
            assertThat(files()).isEqualTo(files);
            assertThat(listener.call("PING").items().getFirst().text()).isEqualTo("pong");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(rehearsingThreads()).isEmpty());
        } finally {
            root.detachAppender(log);
        }
    }

    @Test
    void theEndOfTheServerEndsIt() throws Exception {
        WarmUp warmUp = new WarmUp(Integer.MAX_VALUE);
        try (warmUp;
                RealServer real = RealServer.start(folder, warmUp, "")) {
            warmUp.begin(real.server().state());
            await().atMost(PATIENCE).until(() -> rehearsingThreads().contains("torc-stage-0"));
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(rehearsingThreads()).isEmpty());
    }

    @Test
    void aServerThatDoesNotRehearseIsWarmAtOnce() throws Exception {
        try (WarmUp warmUp = new WarmUp(false);
                RealServer real = RealServer.start(folder, warmUp, "")) {
            warmUp.begin(real.server().state());

            assertThat(health(real)).isEqualTo(200);
            assertThat(rehearsingThreads()).isEmpty();
        }
    }

    /** A compiler of a lower rank holds up an event loop that calls the code which it is replacing. */
    @Test
    @OnLinux
    void theCompilersOfAWarmServerGiveWayButDoNotStarve() throws Exception {
        try (WarmUp warmUp = new WarmUp(1);
                RealServer real = RealServer.start(folder, warmUp, "")) {
            warmUp.begin(real.server().state());
            await().atMost(PATIENCE).until(warmUp::isWarm);

            int usual = Integer.parseInt(behindName(Files.readString(Path.of("/proc/self/stat")))[NICE]);
            List<String> ranks = new ArrayList<>();
            try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
                for (Path thread : threads) {
                    String stat = statOrNothing(thread);
                    if (stat.contains(" CompilerThre)")) {
                        ranks.add("policy " + behindName(stat)[POLICY] + ", nice " + behindName(stat)[NICE]);
                    }
                }
            }
            assertThat(ranks).isNotEmpty().containsOnly("policy 3, nice " + Math.min(usual + 5, 19));
        }
    }

    private static String statOrNothing(Path thread) {
        try {
            return Files.readString(thread.resolve("stat"));
        } catch (IOException ended) {
            return "";
        }
    }

    private static String[] behindName(String stat) {
        return stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    }

    private static List<String> traces(RespClient client) throws IOException {
        return client.call("INFO", "everything")
                .text()
                .lines()
                .filter(line -> line.matches(TRACES))
                .toList();
    }

    private List<String> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> file + " " + file.toFile().length())
                    .sorted()
                    .toList();
        }
    }

    private static int health(RealServer real) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + real.adminPort() + "/health/warm");
        return ((HttpURLConnection) page.toURL().openConnection()).getResponseCode();
    }

    private static List<String> rehearsingThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getThreadGroup() instanceof ThreadGroup group
                        && group.getName().equals("rehearsal"))
                .map(Thread::getName)
                .toList();
    }
}
