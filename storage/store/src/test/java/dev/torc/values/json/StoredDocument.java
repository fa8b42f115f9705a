package dev.torc.values.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.store.types.JsonType;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.Patch;
import java.util.function.Consumer;

/** A document that is changed as the store changes it: by the bytes of a patch, or by a whole value. */
final class StoredDocument implements AutoCloseable {
    private static final PageHeap PAGES = new PageHeap(4L << 30);

    final OpaqueBuffer value = new OpaqueBuffer(PAGES);
    final OpaqueBuffer scratch = new OpaqueBuffer(PAGES);
    final Document document = new Document();

    /** The bytes that all edits have given the journal. */
    long journaled;

    private final JsonParser parser = new JsonParser();
    private final Patch patch = new Patch(PAGES);

    StoredDocument(String json) {
        set(json);
    }

    StoredDocument set(String json) {
        return set(json.getBytes(UTF_8));
    }

    StoredDocument set(byte[] json) {
        scratch.truncate(0);
        scratch.add(json);
        parser.parse(scratch, value.begin(JsonType.TYPE.number()));
        document.open(value);
        return this;
    }

    long root() {
        return document.root();
    }

    /** Follows names and indexes from the root. */
    Place place(Object... steps) {
        Place place = Place.root(document);
        for (Object step : steps) {
            int index = step instanceof String name ? document.indexOf(place.node(), name.getBytes(UTF_8)) : (int) step;
            place = place.child(index, document.child(place.node(), index));
        }
        return place;
    }

    String text() {
        return text(root(), Layout.COMPACT);
    }

    String text(long node, Layout layout) {
        scratch.truncate(0);
        document.print(node, layout, 0, scratch);
        return new String(scratch.toArray(0, scratch.length()), UTF_8);
    }

    Edits.Result edit(Consumer<Edits> command) {
        Edits edits = document.edit();
        command.accept(edits);
        Edits.Result result = edits.finish(patch.begin(value.length()), scratch.begin(JsonType.TYPE.number()));
        if (result == Edits.Result.PATCH) {
            assertThat(Patch.isWellFormed(patch.address(), patch.length())).isTrue();
            value.addZeros(patch.valueLength() - value.length());
            Patch.apply(patch.address(), patch.length(), value.address(0, value.length()));
            journaled += patch.length();
        } else if (result == Edits.Result.WHOLE) {
            value.of(scratch.address(0, scratch.length()), scratch.length());
            journaled += value.length();
        }
        return result;
    }

    @Override
    public void close() {
        value.close();
        scratch.close();
        patch.close();
    }
}
