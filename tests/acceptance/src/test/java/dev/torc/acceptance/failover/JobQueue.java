package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.peers.Programs;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A real job queue: a program that sends jobs all the time, and a worker that starts when the test first waits for it.
 * Each job adds its number to a set, and counts its run. A cache library has no worker, and its program counts each
 * round of writes and checks as a job.
 */
final class JobQueue implements AutoCloseable {
    private static final Path PROGRAMS = Path.of("src/test/queues").toAbsolutePath();
    private static final String PYTHON = "/usr/bin/python3";

    private final String name;
    private final String url;
    private final Path home;
    private final RespConnection store;
    private final Path programs;
    private final @Nullable String workerLine;
    private final Process sender;
    private @Nullable Process worker;

    private JobQueue(String name, Path home, URI server, @Nullable String worker, String sender) throws IOException {
        this(name, home, server, PROGRAMS, worker, sender);
    }

    private JobQueue(String name, Path home, URI server, Path programs, @Nullable String worker, String sender)
            throws IOException {
        this.programs = programs;
        this.name = name;
        this.home = home;
        this.url = server.toString();
        this.store = new RespConnection(server.getHost(), server.getPort(), 120_000);
        if (server.getUserInfo() != null) {
            store.expect("AUTH", server.getUserInfo().substring(1));
        }
        store.expect("SELECT", server.getPath().substring(1));
        this.workerLine = worker;
        this.sender = start("sender", sender);
    }

    static JobQueue celery(Path home, URI server) throws IOException {
        Programs.require(Path.of("/usr/lib/python3/dist-packages/celery/__init__.py"), "python3-celery");
        String worker = PYTHON + " -m celery -A celery_jobs worker --pool solo --without-mingle";
        return new JobQueue("celery", home, server, worker, PYTHON + " celery_jobs.py");
    }

    static JobQueue rq(Path home, URI server) throws IOException {
        Programs.require("rq", "python3-rq");
        return new JobQueue("rq", home, server, "rq worker --url " + server + " high low", PYTHON + " rq_jobs.py");
    }

    static JobQueue sidekiq(Path home, URI server) throws IOException {
        Programs.require("sidekiq", "ruby-sidekiq");
        String worker = "sidekiq -r ./sidekiq_jobs.rb -c 2 -q high -q low";
        return new JobQueue("sidekiq", home, server, worker, "/usr/bin/ruby sidekiq_jobs.rb");
    }

    static JobQueue laravel(Path home, URI server) throws IOException {
        Programs.require(Path.of("/usr/share/php/Illuminate/Queue"), "php-illuminate-queue");
        return new JobQueue("laravel", home, server, "php laravel_jobs.php work", "php laravel_jobs.php");
    }

    static JobQueue djangoRedis(Path home, URI server) throws IOException {
        Programs.require(Path.of("/usr/lib/python3/dist-packages/django_redis"), "python3-django-redis");
        return new JobQueue("django", home, server, null, PYTHON + " django_cache.py");
    }

    /** @param library {@code bullmq}, {@code bull} or {@code keyv} */
    static JobQueue ofNpm(String library, Path home, URI server) throws IOException, InterruptedException {
        String sender = "node jobs.js " + library;
        String worker = library.equals("keyv") ? null : sender + " work";
        return new JobQueue(library, home, server, NpmFolder.installed(), worker, sender);
    }

    private Process start(String role, String line) throws IOException {
        ProcessBuilder program = new ProcessBuilder(line.split(" ", -1))
                .directory(programs.toFile())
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

    void startWorker() throws IOException {
        if (worker == null && workerLine != null) {
            worker = start("worker", workerLine);
        }
    }

    /** Waits until the worker has run so many jobs in all. */
    void awaitDone(long jobs) throws IOException {
        startWorker();
        Process running = worker;
        try {
            TestCluster.await(name + " has run " + jobs + " jobs")
                    .until(() -> done() >= jobs
                            || (running != null && !running.isAlive())
                            || (!sender.isAlive() && sender.exitValue() != 0));
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(logs(), e);
        }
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
        assertThat(logs()).doesNotContain("Error", "ERROR", "Traceback", "CROSSSLOT");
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
