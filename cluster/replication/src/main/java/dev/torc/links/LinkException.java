package dev.torc.links;

import java.io.IOException;

/**
 * The other side has sent something invalid. The message tells what was sent and what was expected. The connection must
 * be closed.
 */
public final class LinkException extends IOException {
    public LinkException(String message) {
        super(message);
    }
}
