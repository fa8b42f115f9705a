package dev.torc.app.script;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.protocol.client.MalformedReplyException;
import dev.torc.protocol.client.RespType;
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
        StringBuilder text = new StringBuilder();
        append(reply, "", text);
        return text.toString();
    }

    private static void append(RespValue value, String indent, StringBuilder to) throws MalformedReplyException {
        if (value.type().hasItems()) {
            appendItems(value.items(), indent, to);
        } else if (value.isNull()) {
            to.append("(nil)");
        } else if (value.isError()) {
            to.append("(error) ").append(value.text());
        } else if (value.type() == RespType.INTEGER) {
            to.append("(integer) ").append(value.text());
        } else if (value.type() == RespType.STRING) {
            to.append(QuotedWords.quote(new String(Objects.requireNonNull(value.bytes()), ISO_8859_1)));
        } else {
            to.append(value.text());
        }
    }

    private static void appendItems(List<RespValue> items, String indent, StringBuilder to)
            throws MalformedReplyException {
        if (items.isEmpty()) {
            to.append("(empty array)");
            return;
        }
        int width = Integer.toString(items.size()).length();
        String deeper = indent + " ".repeat(width + 2);
        for (int i = 0; i < items.size(); i++) {
            String number = Integer.toString(i + 1);
            to.append(i == 0 ? "" : "\n" + indent);
            to.append(" ".repeat(width - number.length())).append(number).append(") ");
            append(items.get(i), deeper, to);
        }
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
