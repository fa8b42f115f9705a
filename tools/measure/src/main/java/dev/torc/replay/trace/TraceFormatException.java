package dev.torc.replay.trace;

import java.io.IOException;

/** Thrown when a trace breaks its format's rules. The message names the file, the line and the rule. */
public final class TraceFormatException extends IOException {
    TraceFormatException(String name, long line, String message) {
        super(name + ":" + line + ": " + message);
    }
}
