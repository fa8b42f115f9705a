package dev.torc.commands.data.json;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.values.json.Document;
import dev.torc.values.json.Edits;
import dev.torc.values.json.JsonKind;
import dev.torc.values.json.Place;
import dev.torc.values.json.path.JsonPath;
import dev.torc.values.opaque.OpaqueBuffer;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** JSON.NUMINCRBY and its relatives. Two integers give an exact integer or an error, and other numbers a double. */
enum Arithmetic {
    ADD,
    MULTIPLY,
    RAISE;

    void run(Call call, Documents documents) {
        JsonPath path = documents.path(2);
        Document document = documents.change();
        Document operand = documents.given.parse(3);
        if (!isNumber(operand, operand.root())) {
            throw new CommandException(JsonErrors.BAD_OPERAND);
        }
        Edits edits = document.edit();
        OpaqueBuffer results = documents.values.scratch();
        results.addByte('[');
        int last = -1;
        List<Place> matches = path.find(document, documents.work);
        for (int i = 0; i < matches.size(); i++) {
            boolean isNumber = isNumber(document, matches.get(i).node());
            String result = isNumber ? replace(document, matches.get(i), operand, edits) : "null";
            results.add((i == 0 ? result : "," + result).getBytes(StandardCharsets.US_ASCII));
            last = isNumber ? i : last;
        }
        results.addByte(']');
        reply(call, documents.spare.parse(results), path, last);
        documents.commit(edits);
    }

    /**
     * @param results an array with a number or null for each match
     * @param last the index of the last number, or -1
     */
    private static void reply(Call call, Document results, JsonPath path, int last) {
        if (call.reply().isResp3()) {
            ReplyFormat.EXPAND.reply(call, results, results.root());
        } else if (!path.isLegacy()) {
            ReplyFormat.TEXT.reply(call, results, results.root());
        } else if (last >= 0) {
            ReplyFormat.TEXT.reply(call, results, results.child(results.root(), last));
        } else {
            throw new CommandException(JsonErrors.noPathOrNot(JsonKind.REAL));
        }
    }

    static boolean isNumber(Document document, long node) {
        JsonKind kind = document.kind(node);
        return kind == JsonKind.INTEGER || kind == JsonKind.REAL;
    }

    /** Replaces a number by the result, and returns that as JSON text. */
    private String replace(Document document, Place match, Document operand, Edits edits) {
        if (document.kind(match.node()) == JsonKind.INTEGER && operand.kind(operand.root()) == JsonKind.INTEGER) {
            BigInteger right = integer(operand, operand.root());
            if (this != RAISE || right.signum() >= 0) {
                BigInteger result = apply(integer(document, match.node()), right);
                if (isSigned(result)) {
                    edits.replace(match, result.longValue());
                } else {
                    edits.replaceUnsigned(match, result.longValue());
                }
                return result.toString();
            }
        }
        double result = apply(document.real(match.node()), operand.real(operand.root()));
        if (!Double.isFinite(result)) {
            throw new CommandException(JsonErrors.NOT_FINITE);
        }
        edits.replace(match, result);
        return Double.toString(result);
    }

    private static BigInteger integer(Document document, long node) {
        BigInteger bits = BigInteger.valueOf(document.integer(node));
        return document.isBeyondLong(node) ? bits.add(BigInteger.ONE.shiftLeft(Long.SIZE)) : bits;
    }

    private static boolean isSigned(BigInteger number) {
        return number.bitLength() < Long.SIZE;
    }

    /** The result may exceed the signed range only if an operand does. */
    private BigInteger apply(BigInteger left, BigInteger right) {
        BigInteger result = switch (this) {
            case ADD -> left.add(right);
            case MULTIPLY -> left.multiply(right);
            // From the 64th power on, only -1, 0 and 1 do not overflow, and only the exponent's last bit matters.
            case RAISE -> left.pow(right.bitLength() <= 6 ? right.intValue() : Long.SIZE + (right.intValue() & 1));
        };
        boolean isUnsigned =
                result.signum() > 0 && result.bitLength() == Long.SIZE && !(isSigned(left) && isSigned(right));
        if (!isSigned(result) && !isUnsigned) {
            throw new CommandException(JsonErrors.OVERFLOW);
        }
        return result;
    }

    private double apply(double left, double right) {
        return switch (this) {
            case ADD -> left + right;
            case MULTIPLY -> left * right;
            case RAISE -> StrictMath.pow(left, right);
        };
    }
}
