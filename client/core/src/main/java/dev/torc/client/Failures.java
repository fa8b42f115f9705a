package dev.torc.client;

import dev.torc.client.error.ServerException;
import dev.torc.client.error.TorcException;
import dev.torc.client.error.UnavailableException;
import dev.torc.client.error.UnknownOutcomeException;
import org.jspecify.annotations.Nullable;

/** Tells kinds of failed requests apart. */
final class Failures {
    private Failures() {}

    /** Returns whether there is no server, so that more calls would wait in vain. */
    static boolean isLost(@Nullable TorcException failure) {
        return failure instanceof UnavailableException || isUnanswered(failure);
    }

    /** Returns whether a request got no reply. UNCERTAIN and PARTIAL are replies, so the server takes more calls. */
    static boolean isUnanswered(@Nullable TorcException failure) {
        return failure instanceof UnknownOutcomeException && !(failure.getCause() instanceof ServerException);
    }

    /** Returns whether a server has replied with an error. */
    static boolean isRefusal(TorcException failure) {
        return failure instanceof ServerException || failure.getCause() instanceof ServerException;
    }

    static boolean isUnknownCommand(TorcException failure) {
        return String.valueOf(failure.getMessage()).startsWith("ERR unknown command");
    }
}
