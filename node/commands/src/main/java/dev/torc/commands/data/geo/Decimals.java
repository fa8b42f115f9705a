package dev.torc.commands.data.geo;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats numbers with a fixed number of decimals as C does. Java's formats round twice. */
final class Decimals {
    private Decimals() {}

    static String of(double value, int decimals) {
        return Double.isInfinite(value)
                ? value > 0 ? "inf" : "-inf"
                : new BigDecimal(value)
                        .setScale(decimals, RoundingMode.HALF_EVEN)
                        .toPlainString();
    }
}
