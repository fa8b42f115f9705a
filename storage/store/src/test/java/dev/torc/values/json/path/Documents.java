package dev.torc.values.json.path;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.torc.memory.PageHeap;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.Document;
import dev.torc.values.json.JsonParser;
import dev.torc.values.json.Nodes;
import dev.torc.values.opaque.OpaqueBuffer;

/** Makes documents from text, one at a time, and prints what paths select in them. */
final class Documents implements AutoCloseable {
    private final PageHeap pages = new PageHeap(1L << 30);
    private final OpaqueBuffer text = new OpaqueBuffer(pages);
    private final OpaqueBuffer value = new OpaqueBuffer(pages);

    static JsonPath path(String text) {
        return JsonPath.parse(text.getBytes(UTF_8));
    }

    /** The document is valid until the next call. */
    Document parse(String json) {
        text.clear();
        text.add(json.getBytes(UTF_8));
        new JsonParser().parse(text, value.begin(JsonType.TYPE.number()));
        return new Document().open(value);
    }

    String print(Nodes document, long node) {
        text.clear();
        document.print(node, text);
        return new String(text.toArray(0, text.length()), UTF_8);
    }

    /** Returns the selected values as the text of an array. */
    String select(String path, String json) {
        Document document = parse(json);
        return path(path).find(document).stream()
                .map(place -> print(document, place.node()))
                .collect(joining(",", "[", "]"));
    }

    @Override
    public void close() {
        text.close();
        value.close();
        pages.close();
    }
}
