package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;

/** A document outside the store: an argument's value, or a copy that a command works on. */
final class Draft {
    private final Call call;
    private final JsonParser parser;
    private final OpaqueBytes argument = new OpaqueBytes();
    private final OpaqueBuffer bytes;
    private final Document document = new Document();

    Draft(Call call, JsonParser parser) {
        this.call = call;
        this.parser = parser;
        this.bytes = new OpaqueBuffer(call.keyspace().pages());
    }

    OpaqueBytes bytes() {
        return bytes;
    }

    /** Takes the value of the JSON text in argument {@code i}. */
    Document parse(int i) {
        return parse(argument.of(call.address(i), call.length(i)));
    }

    Document parse(OpaqueBytes text) {
        parser.parse(text, bytes.begin(JsonType.TYPE.number()));
        return document.open(bytes);
    }

    /** Takes an array with the values of all arguments from {@code first} on. */
    Document parseAll(int first) {
        OpaqueBuffer text = OpaqueValues.of(call).scratch();
        for (int i = first; i < call.count(); i++) {
            parse(i); // alone, since parts of a text could join to a valid one
            text.addByte(i == first ? '[' : ',');
            text.add(call.address(i), call.length(i));
        }
        text.addByte(']');
        return parse(text);
    }

    /** Takes a copy of another value. */
    Document copy(OpaqueBytes value) {
        return document.open(bytes.of(value.address(0, value.length()), value.length()));
    }

    /** Takes a value with a patch applied. The value may be this draft's own. */
    @SuppressWarnings("ReferenceEquality")
    OpaqueBytes patched(OpaqueBytes value, Patch patch) {
        if (value != bytes) {
            copy(value);
        }
        bytes.addZeros(patch.valueLength() - bytes.length());
        Patch.apply(patch.address(), patch.length(), bytes.address(0, bytes.length()));
        return bytes;
    }

    /** Applies edits of this draft's document, and leaves no unused bytes. */
    Document rewrite(Edits edits) {
        OpaqueValues values = OpaqueValues.of(call);
        Patch patch = values.newPatch(bytes);
        OpaqueBuffer whole = values.newValue(JsonType.TYPE);
        if (edits.finish(patch, whole) != Edits.Result.WHOLE) {
            document.open(patched(bytes, patch)).copy(document.root(), values.newValue(JsonType.TYPE));
        }
        return copy(whole);
    }

    void clear() {
        bytes.clear();
    }
}
