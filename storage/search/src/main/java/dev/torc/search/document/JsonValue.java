package dev.torc.search.document;

import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Latin1;
import dev.torc.search.schema.Schema;
import dev.torc.search.schema.SchemaParser;
import dev.torc.search.schema.SearchException;
import dev.torc.search.schema.Vectors;
import dev.torc.store.OpaqueView;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.types.JsonType;
import dev.torc.values.json.JsonException;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.json.path.PathWork;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Reads a JSON document. */
final class JsonValue implements ValueReader.Reusable {
    private static final String ROOT = "$";
    private static final int DIALECT_OF_ARRAYS = 3;
    private static final int PATHS_MAX = 2 * SchemaParser.FIELDS_MAX;

    private final Schema schema;
    private final OpaqueView view = new OpaqueView();
    private final dev.torc.values.json.Document json = new dev.torc.values.json.Document();
    private final Map<String, JsonPath> paths = new HashMap<>();
    private final PathWork work = new PathWork();
    private @Nullable Partition owner;

    /** What the running call of {@link #document} has copied. */
    private long indexedBytes;

    JsonValue(Schema schema) {
        this.schema = schema;
    }

    @Override
    public boolean open(Partition partition, long record, long nowMs) {
        if (Record.type(record) != JsonType.TYPE.number()) {
            return false;
        }
        OpaqueBytes bytes = view.open(partition, record);
        owner = partition;
        work.reset();
        try {
            if (bytes.isIncomplete()) {
                return false;
            }
            json.open(bytes).root();
            return true;
        } catch (DamagedValueException e) {
            return false;
        }
    }

    private List<Place> find(String identifier) {
        return path(identifier).find(json, work);
    }

    private JsonPath path(String identifier) {
        if (paths.size() == PATHS_MAX) {
            paths.clear();
        }
        return paths.computeIfAbsent(identifier, text -> JsonPath.parse(Latin1.bytes(text)));
    }

    private static SearchException unreadable(String identifier, RuntimeException cause) {
        return new SearchException("ERR cannot read " + Latin1.quoted(identifier) + ": " + cause.getMessage());
    }

    @Override
    public Document document() {
        @Nullable Object[] values = new Object[schema.fields().size()];
        indexedBytes = 0;
        for (Field field : schema.fields()) {
            try {
                List<Place> found = find(field.identifier());
                if (!found.isEmpty()) {
                    values[field.number()] = copy(field, found);
                }
            } catch (JsonException | DamagedValueException e) {
                throw unreadable(field.identifier(), e);
            }
        }
        return new CopiedDocument(schema, values);
    }

    private Object copy(Field field, List<Place> found) {
        return switch (field.type()) {
            case FieldType.Text _, FieldType.Tag _ ->
                scalars(found).mapToObj(node -> string(field, node)).toArray(String[]::new);
            case FieldType.Numeric _ ->
                scalars(found).mapToDouble(node -> number(field, node)).toArray();
            case FieldType.Geo _ ->
                scalars(found)
                        .map(node -> CopiedDocument.place(field, string(field, node)))
                        .toArray();
            case FieldType.Vector type -> {
                long node = found.getFirst().node();
                if (json.kind(node) == JsonKind.NULL) {
                    yield JsonKind.NULL;
                }
                float[] vector = new float[type.dimensions()];
                if (!read(node, vector)) {
                    throw CopiedDocument.invalidVector(field);
                }
                yield vector;
            }
        };
    }

    /** Returns the nodes that a path has found, with an array's elements in its place, and without nulls. */
    private LongStream scalars(List<Place> found) {
        LongStream.Builder nodes = LongStream.builder();
        for (Place place : found) {
            if (json.kind(place.node()) == JsonKind.ARRAY) {
                json.forEach(place.node(), 0, (_, element) -> {
                    nodes.add(counted(element));
                    return true;
                });
            } else {
                nodes.add(counted(place.node()));
            }
        }
        return nodes.build().filter(node -> json.kind(node) != JsonKind.NULL);
    }

    private long counted(long node) {
        indexedBytes += CopyLimit.VALUE_BYTES + (json.kind(node) == JsonKind.STRING ? json.size(node) : 0L);
        CopyLimit.checkIndexed(indexedBytes);
        return node;
    }

    private String string(Field field, long node) {
        if (json.kind(node) == JsonKind.STRING) {
            return Latin1.of(json.string(node));
        } else if (json.kind(node) == JsonKind.BOOLEAN && field.type() instanceof FieldType.Tag) {
            return String.valueOf(json.bool(node));
        }
        throw CopiedDocument.invalid(field, "a string");
    }

    private double number(Field field, long node) {
        if (json.kind(node) != JsonKind.INTEGER && json.kind(node) != JsonKind.REAL) {
            throw CopiedDocument.invalid(field, "a number");
        }
        return json.real(node) + 0.0;
    }

    @Override
    public boolean vector(Field field, float[] into) {
        try {
            long node = path(field.identifier()).findOne(json);
            return node != JsonPath.NOTHING && read(node, into);
        } catch (DamagedValueException e) {
            throw unreadable(field.identifier(), e);
        }
    }

    private boolean read(long node, float[] into) {
        return json.floats(node, into) && Vectors.isFinite(into);
    }

    @Override
    public @Nullable String load(String identifier, int dialect) {
        if (!identifier.startsWith(ROOT)
                && schema.fields().stream()
                        .noneMatch(field -> field.identifier().equals(identifier))) {
            return null;
        }
        try {
            List<Place> found = find(identifier);
            if (found.isEmpty()) {
                return null;
            }
            return dialect >= DIALECT_OF_ARRAYS ? print(found, true) : plain(found.getFirst());
        } catch (JsonException | DamagedValueException e) {
            throw unreadable(identifier, e);
        }
    }

    /** Returns a node as the first dialects have it: a string without quotes, and a boolean as a number. */
    private @Nullable String plain(Place place) {
        long node = place.node();
        return switch (json.kind(node)) {
            case NULL -> null;
            case STRING -> {
                CopyLimit.checkReturned(json.size(node));
                yield Latin1.of(json.string(node));
            }
            case BOOLEAN -> json.bool(node) ? "1" : "0";
            case INTEGER ->
                json.isBeyondLong(node) ? Long.toUnsignedString(json.integer(node)) : Long.toString(json.integer(node));
            case REAL -> {
                String text = print(List.of(place), false);
                yield text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
            }
            case ARRAY, OBJECT -> print(List.of(place), false);
        };
    }

    private String print(List<Place> found, boolean asArray) {
        try (OpaqueBuffer text = OpaqueView.newBuffer(Objects.requireNonNull(owner))) {
            for (Place place : found) {
                if (asArray) {
                    text.addByte(text.length() == 0 ? '[' : ',');
                }
                json.print(place.node(), text);
                CopyLimit.checkReturned(text.length());
            }
            if (asArray) {
                text.addByte(']');
            }
            return Latin1.of(text.toArray(0, text.length()));
        }
    }

    @Override
    public List<String> loadAll(int dialect) {
        try {
            return List.of(ROOT, print(find(ROOT), dialect >= DIALECT_OF_ARRAYS));
        } catch (JsonException | DamagedValueException e) {
            throw unreadable(ROOT, e);
        }
    }
}
