package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.protocol.reply.Reply;
import dev.torc.values.json.Document;
import dev.torc.values.json.JsonKind;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;

/** The forms in which a reply has a value. The option FORMAT chooses one, in RESP3 only. */
enum ReplyFormat {
    /** JSON text. */
    TEXT,
    /** Null, booleans and numbers as RESP3 has them, and all other values as JSON text. */
    EXPAND1,
    /** All values as RESP3 has them. */
    EXPAND,
    /** The form of JSON.RESP: containers are arrays that begin with their bracket, and booleans are words. */
    BRACKETS;

    /**
     * Reads the value of FORMAT from argument {@code i}.
     *
     * @param text the command's word for {@link #TEXT}
     */
    static ReplyFormat parse(Call call, int i, String text) {
        if (!call.reply().isResp3()) {
            throw new CommandException(JsonErrors.FORMAT_IN_RESP2);
        }
        if (call.is(i, text)) {
            return TEXT;
        }
        if (!call.is(i, "expand") && !call.is(i, "expand1")) {
            throw new CommandException(JsonErrors.BAD_REPLY_FORMAT);
        }
        return call.is(i, "expand") ? EXPAND : EXPAND1;
    }

    /** Replies with a node. Does no work for a client whose replies are dropped. */
    void reply(Call call, Document document, long node) {
        reply(call, document, node, 0);
    }

    private void reply(Call call, Document document, long node, int depth) {
        Reply reply = call.reply();
        if (reply.output().discarding()) {
            return;
        }
        JsonKind kind = document.kind(node);
        boolean isScalar = kind != JsonKind.STRING && kind != JsonKind.ARRAY && kind != JsonKind.OBJECT;
        if (this == TEXT || this == EXPAND1 && !isScalar) {
            OpaqueBuffer text = OpaqueValues.of(call).scratch();
            document.print(node, text);
            reply.bulk(text.address(0, text.length()), text.length());
            return;
        }
        switch (kind) {
            case NULL -> reply.nullValue();
            case BOOLEAN -> bool(reply, document.bool(node));
            case INTEGER -> integer(reply, document, node);
            case REAL -> reply.doubleValue(document.real(node));
            case STRING -> reply.bulk(document.string(node));
            case ARRAY, OBJECT -> container(call, document, node, depth);
        }
    }

    private void bool(Reply reply, boolean value) {
        if (this == BRACKETS) {
            reply.simple(Boolean.toString(value));
        } else {
            reply.bool(value);
        }
    }

    private static void integer(Reply reply, Document document, long node) {
        if (document.isBeyondLong(node)) {
            reply.doubleText(Long.toUnsignedString(document.integer(node)));
        } else {
            reply.integer(document.integer(node));
        }
    }

    private void container(Call call, Document document, long node, int depth) {
        if (depth > Document.DEPTH_MAX) {
            throw new DamagedValueException("depth " + depth + " (expected: at most " + Document.DEPTH_MAX + ")");
        }
        Reply reply = call.reply();
        boolean isObject = document.kind(node) == JsonKind.OBJECT;
        long size = document.size(node);
        if (this == BRACKETS) {
            reply.array(1 + (isObject ? 2 * size : size));
            reply.simple(isObject ? "{" : "[");
        } else if (isObject) {
            reply.map(size);
        } else {
            reply.array(size);
        }
        document.forEach(node, 0, (index, child) -> {
            if (isObject) {
                reply.bulk(document.name(node, index));
            }
            reply(call, document, child, depth + 1);
            return !reply.output().discarding();
        });
    }
}
