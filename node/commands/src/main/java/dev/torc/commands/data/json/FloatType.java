package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.FloatPrecision;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;

/**
 * The types of JSON.SET's option FPHA. Each array that has only numbers becomes an array of reals, rounded to the type.
 * A rounded number is kept as the shortest decimal that stands for it, which is how Redis prints it.
 */
enum FloatType {
    BF16("bf16"),
    F16("fp16"),
    F32("fp32"),
    F64("fp64");

    private final String word;
    private final FloatPrecision precision = FloatPrecision.valueOf(name());

    FloatType(String word) {
        this.word = word;
    }

    static FloatType parse(Call call, int i) {
        for (FloatType type : values()) {
            if (call.is(i, type.word)) {
                return type;
            }
        }
        throw new CommandException(JsonErrors.BAD_FPHA);
    }

    /** Converts the arrays of a draft's document, and returns the result. */
    Document convert(Draft draft, Document document) {
        Edits edits = document.edit();
        convert(document, Place.root(document), edits);
        return draft.rewrite(edits);
    }

    private void convert(Document document, Place place, Edits edits) {
        JsonKind kind = document.kind(place.node());
        if (kind != JsonKind.ARRAY && kind != JsonKind.OBJECT) {
            return;
        }
        boolean isConverted = kind == JsonKind.ARRAY && hasOnlyNumbers(document, place.node());
        document.forEach(place.node(), 0, (index, child) -> {
            if (isConverted) {
                edits.replace(place.child(index, child), shortest(document.real(child)));
            } else {
                convert(document, place.child(index, child), edits);
            }
            return true;
        });
    }

    private static boolean hasOnlyNumbers(Document document, long array) {
        boolean[] areNumbers = {true};
        document.forEach(array, 0, (_, child) -> areNumbers[0] = Arithmetic.isNumber(document, child));
        return areNumbers[0];
    }

    private double shortest(double number) {
        double rounded = precision.shortest(number);
        if (!Double.isFinite(rounded)) {
            throw new CommandException("ERR value out of range for " + name());
        }
        return rounded;
    }
}
