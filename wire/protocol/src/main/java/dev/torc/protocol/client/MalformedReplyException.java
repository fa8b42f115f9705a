package dev.torc.protocol.client;

import java.io.IOException;

/**
 * Thrown when a server's bytes are not valid RESP, are not the reply that the command has, or exceed the allowed size.
 */
public final class MalformedReplyException extends IOException {
    public MalformedReplyException(String message) {
        super(message);
    }
}
