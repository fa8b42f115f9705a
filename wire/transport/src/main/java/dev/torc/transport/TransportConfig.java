package dev.torc.transport;

import java.util.function.Function;

/**
 * The settings that every transport needs.
 *
 * @param loops how many event loops, at least 1
 * @param threadName begins the names of the loops' threads; a hyphen and the loop's number follow
 * @param coalescing whether a busy loop may sleep for a moment to let several requests arrive; Netty's loops never do
 * @param handlers opens a handler for each connection
 * @param tasks makes the housekeeping of each loop; called before the loop starts, on the thread that starts the
 *     transport
 */
public record TransportConfig(
        int loops,
        String threadName,
        boolean coalescing,
        HandlerFactory handlers,
        Function<EventLoop, LoopTask> tasks) {

    /**
     * Stack size of a loop's thread, enough for scripts to nest calls as deep as in Redis. Only the used part of a
     * stack takes memory.
     */
    public static final int STACK_BYTES = 128 << 20;

    public TransportConfig {
        if (loops < 1) {
            throw new IllegalArgumentException("loops, " + loops + " (expected: at least 1)");
        }
    }
}
