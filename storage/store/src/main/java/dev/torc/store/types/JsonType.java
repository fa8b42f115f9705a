package dev.torc.store.types;

import dev.torc.memory.PageHeap;
import dev.torc.store.Record;
import dev.torc.values.json.CborDocuments;
import dev.torc.values.json.Document;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonParser;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.ModuleInput;
import dev.torc.values.opaque.ModuleOutput;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;

/** JSON documents, see {@link Document}. RDB has them as RedisJSON writes them: the text in one string. */
public final class JsonType extends OpaqueType {
    public static final JsonType TYPE = new JsonType();

    private static final String NAME = "ReJSON-RL";
    private static final int VERSION = 3;

    /** In this encoding, the text may be followed by the name of a search index and a path. */
    private static final int VERSION_WITH_INDEX = 2;

    /** Redis writes this encoding from 8.8 on. */
    private static final int VERSION_CBOR = 4;

    private JsonType() {
        super(Record.FIRST_OPAQUE, NAME, "a JSON document", NAME, VERSION);
    }

    @Override
    public void check(OpaqueBytes value) {
        new Document().open(value).check();
    }

    @Override
    public long digest(OpaqueBytes value) {
        return new Document().open(value).digest();
    }

    @Override
    public void save(OpaqueBytes value, ModuleOutput to) {
        OpaqueBuffer text = to.scratch();
        print(value, text);
        to.string(text, 0, text.length());
    }

    @Override
    public boolean readsEncoding(int version) {
        return version >= VERSION_WITH_INDEX && version <= VERSION_CBOR;
    }

    @Override
    public void load(ModuleInput from, OpaqueBuffer value) {
        if (!readsEncoding(from.version())) {
            throw new DamagedValueException("encoding of " + NAME + ", " + from.version() + " (expected: 2 to 4)");
        }
        try {
            OpaqueBytes text = from.string();
            if (from.version() == VERSION_CBOR) {
                OpaqueBuffer converted = from.scratch();
                CborDocuments.toText(text, converted);
                text = converted;
            }
            new JsonParser().load(text, value);
        } catch (JsonException e) {
            throw new DamagedValueException("text of a JSON document: " + e.getMessage());
        }
        if (from.version() == VERSION_WITH_INDEX && from.unsigned() > 0) {
            from.string();
            from.string();
        }
    }

    @Override
    public void build(OpaqueBytes value, BuildCommands to) throws IOException {
        try (PageHeap pages = new PageHeap(2L * OpaqueBuffer.LENGTH_MAX);
                OpaqueBuffer text = new OpaqueBuffer(pages)) {
            print(value, text);
            to.command("JSON.SET", "$", text.toArray(0, text.length()));
        }
    }

    /** Adds a document's text to a buffer, without white space. */
    public void print(OpaqueBytes value, OpaqueBuffer text) {
        Document document = new Document().open(value);
        try {
            document.print(document.root(), text);
        } catch (JsonException e) {
            throw new DamagedValueException("JSON document: " + e.getMessage());
        }
    }
}
