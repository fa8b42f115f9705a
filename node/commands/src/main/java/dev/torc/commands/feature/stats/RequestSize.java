package dev.torc.commands.feature.stats;

import dev.torc.commands.call.spec.Arguments;
import dev.torc.protocol.text.Numbers;

/** Computes how many bytes a request has in RESP. */
final class RequestSize {
    private static final int LINE_END = 2;

    private RequestSize() {}

    static long of(Arguments request) {
        long bytes = head(request.count());
        for (int i = 0; i < request.count(); i++) {
            bytes += head(request.length(i)) + (long) request.length(i) + LINE_END;
        }
        return bytes;
    }

    /** Returns the bytes of a line with a type and a number. */
    private static int head(int number) {
        return 1 + Numbers.length(number) + LINE_END;
    }
}
