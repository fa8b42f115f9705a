package dev.torc.values.json.path;

import dev.torc.values.json.Nodes;
import java.math.BigDecimal;
import java.math.BigInteger;

/** A literal of a filter, or what another operand comes to. */
sealed interface Value extends Operand {
    enum Constant implements Value {
        /** The value of a query that selects no node, and of a function without a result. */
        NOTHING,
        NULL,
        FALSE,
        TRUE
    }

    /** @param number a Long, a BigInteger or a finite Double */
    record Numeric(Number number) implements Value {
        /** Compares exactly: large integers that differ may have the same nearest double. */
        int compareTo(Numeric other) {
            if (number instanceof Long left && other.number instanceof Long right) {
                return Long.compare(left, right);
            }
            double left = number.doubleValue();
            double right = other.number.doubleValue();
            if (left != right) {
                return left < right ? -1 : 1;
            }
            boolean mayBeRounded = Math.abs(left) >= 0x1p53 && Math.abs(left) <= 0x1p64;
            return mayBeRounded ? whole().compareTo(other.whole()) : 0;
        }

        private BigInteger whole() {
            return switch (number) {
                case BigInteger large -> large;
                case Long integer -> BigInteger.valueOf(integer);
                default -> new BigDecimal(number.doubleValue()).toBigInteger();
            };
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // Texts are compared by their bytes, never as records.
    record Text(byte[] utf8) implements Value {}

    /** An array or an object of the document. */
    record Container(long node) implements Value {}

    static Value of(Nodes document, long node) {
        return switch (document.kind(node)) {
            case NULL -> Constant.NULL;
            case BOOLEAN -> document.bool(node) ? Constant.TRUE : Constant.FALSE;
            case INTEGER -> {
                long bits = document.integer(node);
                yield document.isBeyondLong(node)
                        ? new Numeric(BigInteger.valueOf(bits & Long.MAX_VALUE).setBit(Long.SIZE - 1))
                        : new Numeric(bits);
            }
            case REAL -> new Numeric(document.real(node));
            case STRING -> new Text(document.string(node));
            case ARRAY, OBJECT -> new Container(node);
        };
    }
}
