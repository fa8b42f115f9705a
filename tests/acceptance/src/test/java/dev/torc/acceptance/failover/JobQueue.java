package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A real job queue: a program that sends jobs all the time, and a worker that starts when the test first waits for it.
 * Each job adds its number to a set, and counts its run.
 */
final class JobQueue implements AutoCloseable {
    private static final Path PROGRAMS = Path.of("src/test/queues").toAbsolutePath();
    private static final String PYTHON = "/usr/bin/python3";

    private final String name;
    private final String url;
    private final Path home;
    private final RespConnection store;
    private final String workerLine;
    private final Process sender;
    private @Nullable Process worker;

    private JobQueue(String name, Path home, URI server, String worker, String sender) throws IOException {
        this.name = name;
        this.home = home;
        this.url = server.toString();
        this.store = new RespConnection(server.getHost(), server.getPort(), 120_000);
        if (server.getUserInfo() != null) {
            store.expect("AUTH", server.getUserInfo().substring(1));
        }
        store.expect("SELECT", server.getPath().substring(1));
        this.workerLine = worker.replace("URL", url);
        this.sender = start("sender", sender);
    }

    static JobQueue celery(Path home, URI server) throws IOException {
        Programs.require(Path.of("/usr/lib/python3/dist-packages/celery/__init__.py"), "python3-celery");
        String worker = PYTHON + " -m celery -A celery_jobs worker --pool solo --without-mingle";
        return new JobQueue("celery", home, server, worker, PYTHON + " celery_jobs.py");
    }

    static JobQueue rq(Path home, URI server) throws IOException {
        Programs.require("rq", "python3-rq");
        return new JobQueue("rq", home, server, "rq worker --url URL high low", PYTHON + " rq_jobs.py");
    }

    static JobQueue sidekiq(Path home, URI server) throws IOException {
        Programs.require("sidekiq", "ruby-sidekiq");
        String worker = "sidekiq -r ./sidekiq_jobs.rb -c 2 -q high -q low";
        return new JobQueue("sidekiq", home, server, worker, "/usr/bin/ruby sidekiq_jobs.rb");
    }

    private Process start(String role, String line) throws IOException {
        ProcessBuilder program = new ProcessBuilder(line.split(" ", -1))
                .directory(PROGRAMS.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log(role).toFile());
        program.environment().put("REDIS_URL", url);
        program.environment().put("PYTHONDONTWRITEBYTECODE", "1");
        program.environment().put("PYTHONUNBUFFERED", "1");
        return program.start();
    }

    private Path log(String role) {
        return home.resolve(name + "-" + role + ".log");
    }

    private String logs() throws IOException {
        return name + ": " + Files.readString(log("sender")) + (worker == null ? "" : Files.readString(log("worker")));
    }

    private long done() {
        return Long.parseLong(store.expect("SCARD", name + "-done").text());
    }

    /** Waits until a list holds some jobs. */
    void awaitBacklog(String list) {
        TestCluster.await(name + " has a backlog")
                .until(() -> Long.parseLong(store.expect("LLEN", list).text()) >= 5);
    }

    /** Waits until the worker has run some more jobs. */
    void awaitJobs() throws IOException {
        awaitDone(done() + 3);
    }

    private void awaitDone(long jobs) throws IOException {
        if (worker == null) {
            worker = start("worker", workerLine);
        }
        Process running = worker;
        TestCluster.await(name + " has run " + jobs + " jobs")
                .until(() -> done() >= jobs || !running.isAlive() || !sender.isAlive() && sender.exitValue() != 0);
        assertThat(done()).as(logs()).isGreaterThanOrEqualTo(jobs);
    }

    /** Stops sending, and checks that every job has run and that no program has met an error. */
    void finish() throws IOException, InterruptedException {
        sender.getOutputStream().close();
        assertThat(sender.waitFor(90, TimeUnit.SECONDS) && sender.exitValue() == 0)
                .as(logs())
                .isTrue();
        List<String> printed = Files.readAllLines(log("sender"));
        awaitDone(Long.parseLong(printed.getLast()));
        assertThat(logs()).doesNotContain("Error", "ERROR", "Traceback");
    }

    /** Call this after {@link #finish}. */
    void assertEachJobRanOnce() {
        assertThat(store.expect("GET", name + "-runs").text()).as(name).isEqualTo(Long.toString(done()));
    }

    @Override
    public void close() {
        for (Process process : worker == null ? List.of(sender) : List.of(sender, worker)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
        store.close();
    }
}
