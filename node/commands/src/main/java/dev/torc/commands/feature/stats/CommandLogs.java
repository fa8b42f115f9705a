package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.protocol.reply.Output;
import dev.torc.settings.ObservabilitySettings;

/** The three logs of COMMANDLOG. SLOWLOG shows the first. Thread-safe. */
public final class CommandLogs {
    private static final StateKey<ServerState, CommandLogs> KEY = new StateKey<>(CommandLogs::new);

    /** A threshold below this many microseconds needs the time of every single command. */
    private static final long PRECISE_BELOW_US = 1000;

    /** A request of this size is always timed by itself, because its arguments alone are large. */
    private static final long ALWAYS_TIMED_BYTES = 2 * KeySampler.LARGE_REQUEST;

    private final CommandLog slow;
    private final CommandLog largeRequests;
    private final CommandLog largeReplies;

    private CommandLogs(ServerState server) {
        ObservabilitySettings settings = server.settings().observability;
        slow = new CommandLog(settings.slowlogSlowerThan, settings.slowlogMaxLength);
        largeRequests = new CommandLog(settings.largeRequestBytes, settings.largeRequestsMax);
        largeReplies = new CommandLog(settings.largeReplyBytes, settings.largeRepliesMax);
    }

    public static CommandLogs of(ServerState server) {
        return server.states().get(KEY);
    }

    public CommandLog slow() {
        return slow;
    }

    public CommandLog largeRequests() {
        return largeRequests;
    }

    public CommandLog largeReplies() {
        return largeReplies;
    }

    /** Whether a threshold is so low that short commands must be timed and offered too. */
    public boolean needEveryCommand() {
        return slow.takes(PRECISE_BELOW_US - 1) || largeRequests.takes(ALWAYS_TIMED_BYTES);
    }

    public void offerTime(Call call, long elapsedNs) {
        long micros = elapsedNs / 1000;
        if (slow.takes(micros) && !call.spec().isSkipSlowlog()) {
            slow.add(micros, LoggedCommand.of(call));
        }
    }

    public void offerRequest(Call call) {
        long bytes = RequestSize.of(call);
        if (largeRequests.takes(bytes) && isSent(call)) {
            largeRequests.add(bytes, LoggedCommand.of(call));
        }
    }

    /**
     * Offers the reply that the call has written. A reply that is written while its client reads is logged when its
     * size is known.
     *
     * @param mark the output's mark before the reply
     */
    public void offerReply(Call call, long mark) {
        Output output = call.reply().output();
        long bytes = output.mark() - mark;
        if (mark < 0) {
            return; // the client has turned replies off
        }
        if (output.hasLongReplyBehind(mark)) {
            offerLongReply(call, bytes);
        } else if (largeReplies.takes(bytes) && isSent(call)) {
            largeReplies.add(bytes, LoggedCommand.of(call));
        }
    }

    private void offerLongReply(Call call, long headBytes) {
        if (largeReplies.takes(Long.MAX_VALUE) && isSent(call)) {
            LoggedCommand command = LoggedCommand.of(call);
            call.reply().output().whenLongReplyEnds(restBytes -> {
                if (largeReplies.takes(headBytes + restBytes)) {
                    largeReplies.add(headBytes + restBytes, command);
                }
            });
        }
    }

    /** Whether the command crossed the network. EXEC does not count, as its commands do. */
    private static boolean isSent(Call call) {
        return !call.inScript() && !call.spec().isSkipSlowlog() && !call.spec().runsQueued();
    }
}
