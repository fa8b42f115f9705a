package dev.torc.follow.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Objects;

/** Compares a cached value with the answer of its query. */
final class Comparison {
    private static final Verdict NO_FIELDS = new Verdict.NotComparable("the value has none of the query's columns");

    private Comparison() {}

    static Verdict of(CachedValue value, RowQuery.Answer answer) {
        if (answer.problem() != null) {
            return new Verdict.NotComparable(answer.problem());
        }
        return switch (value) {
            case CachedValue.Gone _ -> Verdict.CHANGED;
            case CachedValue.Unreadable unreadable -> new Verdict.NotComparable(unreadable.reason());
            case CachedValue.Null _ -> ofNull(answer.cells());
            case CachedValue.Text text -> ofText(text.text(), answer);
            case CachedValue.Hash hash -> {
                ObjectNode object = JsonNodeFactory.instance.objectNode();
                hash.fields().forEach(object::put);
                yield ofFields(object, answer);
            }
        };
    }

    private static Verdict ofNull(List<Cell> cells) {
        boolean isRight = cells.isEmpty()
                || cells.size() == 1 && Agreement.of(cells.getFirst(), NullNode.instance) == Agreement.SAME;
        return isRight ? Verdict.RIGHT : new Verdict.Different("a null is cached, but the row exists", "null", "a row");
    }

    private static Verdict ofText(String text, RowQuery.Answer answer) {
        List<Cell> cells = answer.cells();
        if (cells.size() == 1 && Agreement.of(cells.getFirst(), new TextNode(text)) == Agreement.SAME) {
            return Verdict.RIGHT;
        }
        JsonNode json = CachedJson.bare(CachedJson.parse(text));
        if (json.isNull()) {
            return ofNull(cells);
        }
        boolean isWhole = cells.size() == 1
                && cells.getFirst().kind() == Cell.Kind.JSON
                && CachedJson.fields(json, cells.getFirst().column()).isEmpty()
                && sharesAField(
                        json,
                        CachedJson.parse(
                                Objects.requireNonNullElse(cells.getFirst().text(), "null")));
        if (json.isObject() && !isWhole) {
            return ofFields(json, answer);
        }
        if (answer.columns().size() > 1) {
            return new Verdict.NotComparable("the value is neither a JSON object nor a hash");
        }
        if (cells.isEmpty()) {
            return text.isEmpty() || json.isArray() && json.isEmpty()
                    ? new Verdict.NotComparable("the value is empty, which may mean that there is no row")
                    : rowIsGone(text);
        }
        return ofCell(cells.getFirst(), json.isMissingNode() ? new TextNode(text) : json);
    }

    /** An object that has none of a document's fields may hold the document somewhere within. */
    private static boolean sharesAField(JsonNode cached, JsonNode document) {
        return document.properties().stream().anyMatch(field -> cached.has(field.getKey()));
    }

    /** One different column makes a value old, whatever the others are. Only all columns together make it right. */
    private static Verdict ofFields(JsonNode object, RowQuery.Answer answer) {
        if (answer.columns().stream()
                .allMatch(column -> CachedJson.fields(object, column).isEmpty())) {
            return NO_FIELDS;
        }
        if (answer.cells().isEmpty()) {
            return rowIsGone(object.toString());
        }
        Verdict all = Verdict.RIGHT;
        for (Cell cell : answer.cells()) {
            Verdict one = ofField(cell, CachedJson.fields(object, cell.column()));
            if (one instanceof Verdict.Different) {
                return one;
            }
            all = all instanceof Verdict.Right ? one : all;
        }
        return all;
    }

    /** Many programs leave a null out. */
    private static Verdict ofField(Cell cell, List<JsonNode> fields) {
        if (fields.size() > 1) {
            return new Verdict.NotComparable("the value has several fields like " + cell.column());
        }
        if (fields.isEmpty()) {
            return cell.text() == null
                    ? Verdict.RIGHT
                    : new Verdict.NotComparable("the value has no field " + cell.column());
        }
        JsonNode field = fields.getFirst();
        return ofCell(cell, cell.kind() == Cell.Kind.JSON ? field : CachedJson.bare(field));
    }

    private static Verdict ofCell(Cell cell, JsonNode field) {
        return switch (Agreement.of(cell, field)) {
            case SAME -> Verdict.RIGHT;
            case UNKNOWN -> new Verdict.NotComparable("the value has " + cell.column() + " in another form");
            case DIFFERENT ->
                new Verdict.Different(
                        cell.column() + " differs",
                        CachedJson.text(field),
                        Objects.requireNonNullElse(cell.text(), "NULL"));
        };
    }

    private static Verdict rowIsGone(String cached) {
        return new Verdict.Different("there is no row", cached, "no row");
    }
}
