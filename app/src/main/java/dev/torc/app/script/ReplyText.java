package dev.torc.app.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.RespValue;
import dev.torc.protocol.text.QuotedWords;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;

/** Formats replies as redis-cli does. */
final class ReplyText {
    private ReplyText() {}

    /** Formats a reply for people, with types, quotes and numbered elements. */
    static String formatted(RespValue reply) throws MalformedReplyException {
        if (reply.type().hasItems()) {
            return numbered(reply.items());
        }
        if (reply.isNull()) {
            return "(nil)";
        }
        return switch (reply.type()) {
            case INTEGER -> "(integer) " + reply.text();
            case STRING -> QuotedWords.quote(new String(Objects.requireNonNull(reply.bytes()), ISO_8859_1));
            default -> (reply.isError() ? "(error) " : "") + reply.text();
        };
    }

    private static String numbered(List<RespValue> items) throws MalformedReplyException {
        int width = Integer.toString(items.size()).length();
        StringJoiner text = new StringJoiner("\n").setEmptyValue("(empty array)");
        for (int i = 0; i < items.size(); i++) {
            String item = formatted(items.get(i)).replace("\n", "\n" + " ".repeat(width + 2));
            text.add(("%" + width + "s) %s").formatted(i + 1, item));
        }
        return text.toString();
    }

    /** Formats a reply for programs: its bytes alone, one element on each line. */
    static String raw(RespValue reply) throws MalformedReplyException {
        if (reply.isNull()) {
            return "";
        }
        if (!reply.type().hasItems()) {
            return new String(Objects.requireNonNull(reply.bytes()), UTF_8) + (reply.isError() ? "\n" : "");
        }
        StringJoiner text = new StringJoiner("\n");
        for (RespValue item : reply.items()) {
            text.add(raw(item));
        }
        return text.toString();
    }
}
