package dev.torc.sql.process;

import dev.torc.sql.keys.Entry;
import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.QueryException;
import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Runs one query at a time in a child process. The first query starts the child, and later ones use it again. */
public final class SqlProcess implements AutoCloseable {
    public static final int DEFAULT_HEAP_MEGABYTES = 256;

    /** The exit code of a JVM with ExitOnOutOfMemoryError. */
    private static final int OUT_OF_MEMORY = 3;

    private static final List<String> JVM_FLAGS = List.of(
            "-Xms16m",
            "-XX:MaxMetaspaceSize=192m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Duser.name=torc",
            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider");

    private final int heapMegabytes;
    private volatile @Nullable Process child;

    public SqlProcess(int heapMegabytes) {
        this.heapMegabytes = heapMegabytes;
    }

    /**
     * Runs a query to its end.
     *
     * @param progress is told again and again how many keys have been read, from the first key on
     * @throws QueryException if the query is wrong, or takes too much time or memory
     * @throws IOException as {@code source} throws it
     */
    public Result run(String sql, KeySource source, Limits limits, LongConsumer progress) throws IOException {
        Process process = started();
        CompletableFuture<Boolean> isLate =
                new CompletableFuture<Boolean>().completeOnTimeout(true, limits.timeoutSeconds(), TimeUnit.SECONDS);
        isLate.thenRun(process::destroyForcibly);
        Feed feed = new Feed(source, progress);
        Object message = null;
        try {
            message = converse(process, new Pipe.Query(sql, limits), feed);
        } catch (IOException e) {
            throw isLate.isDone() ? QueryException.timeout(limits.timeoutSeconds()) : ended(process, e);
        } finally {
            if (!isLate.cancel(false) || message == null) {
                close();
            }
        }
        if (feed.failure != null) {
            throw feed.failure;
        }
        if (message instanceof Pipe.Failure failure) {
            throw new QueryException(failure.reason());
        }
        return (Result) message;
    }

    private static Object converse(Process process, Pipe.Query query, Feed feed) throws IOException {
        Pipe pipe = new Pipe(process.getInputStream(), process.getOutputStream());
        pipe.send(query);
        Object message = pipe.receive();
        while (message instanceof Pipe.Next next) {
            pipe.send(feed.answer(next));
            message = pipe.receive();
        }
        return message;
    }

    private IOException ended(Process process, IOException cause) {
        process.onExit().completeOnTimeout(process, 10, TimeUnit.SECONDS).join();
        if (!process.isAlive() && process.exitValue() == OUT_OF_MEMORY) {
            return new QueryException("the query needs more than " + heapMegabytes
                    + " MB: sort, group or join fewer rows, or use torc sql --memory");
        }
        return new IOException("the process for SQL has failed: " + process, cause);
    }

    private Process started() throws IOException {
        Process process = child;
        if (process == null || !process.isAlive()) {
            List<String> command = new ArrayList<>(JVM_FLAGS);
            command.addFirst(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of("-Xmx" + heapMegabytes + "m", "-cp", classPath(), Worker.class.getName()));
            ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
            builder.environment().keySet().retainAll(Set.of("LANG", "LC_ALL", "LC_CTYPE", "LD_LIBRARY_PATH"));
            process = builder.start();
            child = process;
        }
        return process;
    }

    /** Calcite's jars lie in lib/ beside torc.jar, whose manifest leaves them out so that servers never open them. */
    private static String classPath() {
        String own = System.getProperty("java.class.path");
        return own + File.pathSeparator
                + Path.of(own.split(File.pathSeparator, 2)[0]).resolveSibling("lib") + File.separator + "*";
    }

    /** Ends the child. Any thread may call this, and the next query starts a new child. */
    @Override
    public void close() {
        Process process = child;
        child = null;
        if (process != null) {
            process.destroyForcibly();
        }
    }

    /** Answers the child's requests for keys. */
    private static final class Feed {
        private static final int CURSORS_MAX = 32;

        private final KeySource source;
        private final LongConsumer progress;
        private final Map<Integer, KeySource.Cursor> cursors = new HashMap<>();
        private long keys;
        private @Nullable IOException failure;

        Feed(KeySource source, LongConsumer progress) {
            this.source = source;
            this.progress = progress;
        }

        Serializable answer(Pipe.Next next) {
            try {
                List<Entry> batch = cursor(next).next();
                if (batch == null) {
                    cursors.remove(next.cursor());
                } else {
                    keys += batch.size();
                    if (keys > 0) {
                        progress.accept(keys);
                    }
                }
                return new Pipe.Entries(batch);
            } catch (IOException e) {
                failure = e;
                return new Pipe.Failure(String.valueOf(e.getMessage()));
            }
        }

        private KeySource.Cursor cursor(Pipe.Next next) throws IOException {
            KeySource.Cursor cursor = cursors.get(next.cursor());
            if (cursor == null) {
                if (cursors.size() == CURSORS_MAX) {
                    throw new QueryException("the query reads more than " + CURSORS_MAX + " tables at once");
                }
                cursor = source.open(next.selection());
                cursors.put(next.cursor(), cursor);
            }
            return cursor;
        }
    }
}
