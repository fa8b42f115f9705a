package dev.torc.app.logging;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import dev.torc.text.Plural;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.ZoneId;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * The log's settings, which may change while the process runs. At first the log goes to standard output at level
 * {@code notice}. Any thread may use this class.
 */
public final class Logging {
    private static final String OUTPUT = "output";

    private static final int QUEUED_LINES = 1_024;
    private static final int FLOOD_SECONDS = 10;
    private static final ThreadLocal<Boolean> INCLUDED = new InheritableThreadLocal<>();

    private Logging() {}

    static void initialize(LoggerContext context) {
        Logger root = root(context);
        root.setLevel(Level.INFO);
        // Netty's debug lines describe its own platform checks. `loglevel debug` is meant for Torc's.
        context.getLogger("io.netty").setLevel(Level.WARN);
        // ZooKeeper logs a lot, and reports a server that stops as errors of the others. Torc itself logs who leads and
        // who is connected.
        context.getLogger("org.apache.zookeeper").setLevel(Level.ERROR);
        // A relay says itself, once, that Kafka is away.
        context.getLogger("org.apache.kafka").setLevel(Level.ERROR);
        context.getLogger("org.apache.zookeeper.server.quorum").setLevel(Level.OFF);
        context.getLogger("org.apache.zookeeper.ClientCnxnSocketNetty").setLevel(Level.OFF);
        // Torc reports unreachable managers once, whereas this logger repeats it at every attempt.
        context.getLogger("org.apache.zookeeper.ClientCnxnSocketNIO").setLevel(Level.OFF);
        install(new ConsoleAppender<>(), root);
    }

    /**
     * Sets the lowest level that is logged, by Redis's name for it in any letter case: {@code debug}, {@code verbose},
     * {@code notice}, {@code warning} or {@code nothing}.
     *
     * @throws IllegalArgumentException if the name is unknown
     */
    public static synchronized void setLevel(String name) {
        root(context()).setLevel(levelOf(name));
    }

    /**
     * Appends the log to a file from now on. Earlier lines stay where they are. Tools that rotate logs may copy and
     * truncate the file, or rename it: the next line then goes to a new file.
     *
     * @throws IOException if the file cannot be written; the log then goes on as before
     */
    public static synchronized void toFile(Path file) throws IOException {
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                .close();
        RotatedFileAppender appender = new RotatedFileAppender();
        appender.setFile(file.toString());
        install(appender, root(context()));
    }

    /** Leaves routine lines out of standard output. A log file still gets them. */
    public static synchronized void omitRoutineLines() {
        root(context()).getAppender(OUTPUT).addFilter(denying(Logging::isRoutine));
    }

    /**
     * Passes each line of the {@linkplain #includeThisThread included threads} to a consumer from now on, and drops all
     * other lines. A consumer that blocks holds up no thread until many lines wait.
     */
    public static synchronized void divert(Consumer<String> output, boolean includesRoutine) {
        LineEncoder encoder = new LineEncoder(ZoneId.systemDefault());
        AppenderBase<ILoggingEvent> lines = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                new String(encoder.encode(event), StandardCharsets.UTF_8)
                        .lines()
                        .forEach(output);
            }
        };
        lines.setContext(context());
        lines.start();
        AsyncAppender queue = new AsyncAppender();
        queue.setContext(context());
        queue.setQueueSize(QUEUED_LINES);
        queue.setDiscardingThreshold(0);
        queue.addAppender(lines);
        queue.addFilter(denying(event -> INCLUDED.get() == null || (!includesRoutine && isRoutine(event))));
        install(queue, root(context()));
    }

    /** Includes the calling thread, and all that it starts later, in a {@linkplain #divert diverted} log. */
    public static void includeThisThread() {
        INCLUDED.set(true);
    }

    /** Waits briefly for the lines that a {@linkplain #divert diverted} log has queued, and ends the log. */
    public static synchronized void close() {
        root(context()).detachAndStopAllAppenders();
    }

    /** With TLS, ZooKeeper logs each port probe as a failed handshake. */
    private static boolean isRoutine(ILoggingEvent event) {
        return event.getLevel() == Level.INFO || event.getFormattedMessage().endsWith("handshake with session 0x0");
    }

    private static Filter<ILoggingEvent> denying(Predicate<ILoggingEvent> condition) {
        return new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent event) {
                return condition.test(event) ? FilterReply.DENY : FilterReply.NEUTRAL;
            }
        };
    }

    /** Drops all lines that the threads of a group write. */
    public static void mute(ThreadGroup threads) {
        TurboFilter filter = new TurboFilter() {
            @Override
            public FilterReply decide(
                    Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
                return threads.equals(Thread.currentThread().getThreadGroup()) ? FilterReply.DENY : FilterReply.NEUTRAL;
            }
        };
        filter.start();
        context().addTurboFilter(filter);
    }

    private static Level levelOf(String name) {
        return switch (name.toLowerCase(Locale.ROOT)) {
            case "debug" -> Level.TRACE;
            case "verbose" -> Level.DEBUG;
            case "notice" -> Level.INFO;
            case "warning" -> Level.WARN;
            case "nothing" -> Level.OFF;
            default ->
                throw new IllegalArgumentException(
                        "loglevel " + name + " (expected: debug, verbose, notice, warning or nothing)");
        };
    }

    /** Replaces the current appender. No event is lost in between. */
    private static void install(Appender<ILoggingEvent> appender, Logger root) {
        appender.setName(OUTPUT);
        appender.setContext(root.getLoggerContext());
        if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
            LineEncoder encoder = new LineEncoder(ZoneId.systemDefault());
            encoder.setContext(root.getLoggerContext());
            encoder.start();
            stream.setEncoder(encoder);
        }
        appender.addFilter(denying(_ -> root.getLevel() == Level.OFF)); // also for libraries that have their own levels
        appender.addFilter(denying(event -> isFailedHandshake(event) || isLostLeader(event)));
        appender.addFilter(new FloodFilter(
                CompletableFuture.delayedExecutor(FLOOD_SECONDS, TimeUnit.SECONDS), Logging::reportOmitted));
        appender.start();
        var before = root.getAppender(OUTPUT);
        root.addAppender(appender);
        if (before != null) {
            root.detachAppender(before);
            before.stop();
        }
    }

    private static void reportOmitted(long lines, FloodFilter.Message message) {
        root(context())
                .atLevel(org.slf4j.event.Level.valueOf(message.level().toString()))
                .log(
                        "Omitted {} in {} s like: {}",
                        Plural.of(lines, "more line"),
                        FLOOD_SECONDS,
                        message.format().replace("{}", "..."));
    }

    /** Without a quorum, ZooKeeper throws while it counts a failed TLS handshake, such as a port probe. */
    private static boolean isFailedHandshake(ILoggingEvent event) {
        return event.getThrowableProxy() != null
                && event.getLoggerName().startsWith("io.netty")
                && event.getFormattedMessage().contains("NettyServerCnxnFactory$CertificateVerifier");
    }

    /** ZooKeeper calls a failed write to its leader an "unrecoverable error", and then just elects another. */
    private static boolean isLostLeader(ILoggingEvent event) {
        return event.getThrowableProxy() != null
                && event.getThrowableProxy().getClassName().equals(SocketException.class.getName())
                && event.getFormattedMessage().contains("from thread : FollowerRequestProcessor");
    }

    private static LoggerContext context() {
        return (LoggerContext) LoggerFactory.getILoggerFactory();
    }

    private static Logger root(LoggerContext context) {
        return context.getLogger(Logger.ROOT_LOGGER_NAME);
    }
}
