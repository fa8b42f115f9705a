package dev.torc.protocol.client;

import dev.torc.protocol.reply.ErrorKind;
import java.io.IOException;

/** Thrown when the server answers with an error. The message is the error's text. The connection stays usable. */
public final class ErrorReplyException extends IOException {
    private final String text;

    public ErrorReplyException(String text) {
        super(text);
        this.text = text;
    }

    /** The error as the server sent it, without the minus sign. */
    public String text() {
        return text;
    }

    public ErrorKind kind() {
        return ErrorKind.of(text);
    }

    /** The first word, such as {@code ERR}, {@code MOVED} or {@code NOAUTH}. */
    public String code() {
        int blank = text.indexOf(' ');
        return blank < 0 ? text : text.substring(0, blank);
    }
}
