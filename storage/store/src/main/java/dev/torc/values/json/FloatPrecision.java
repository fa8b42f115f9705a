package dev.torc.values.json;

import java.math.BigDecimal;
import java.math.MathContext;

/** The floating-point formats of RedisJSON's typed arrays. */
public enum FloatPrecision {
    BF16,
    F16,
    F32,
    F64;

    /** Rounds a number, and returns the shortest decimal that stands for the result. It may be infinite. */
    public double shortest(double number) {
        double rounded = round(number);
        if (!Double.isFinite(rounded) || this == F64 || rounded == Math.rint(rounded)) {
            return rounded;
        }
        if (this == F32) {
            return Double.parseDouble(Float.toString((float) rounded));
        }
        BigDecimal exact = new BigDecimal(rounded);
        for (int digits = 1; ; digits++) {
            double decimal = exact.round(new MathContext(digits)).doubleValue();
            if (round(decimal) == rounded) {
                return decimal;
            }
        }
    }

    private double round(double number) {
        int bits = Float.floatToRawIntBits((float) number);
        return switch (this) {
            // The upper 16 bits of a float, rounded to the nearest, and to the even one in a tie.
            case BF16 -> Float.intBitsToFloat((bits + 0x7fff + (bits >>> 16 & 1)) & 0xffff0000);
            case F16 -> Float.float16ToFloat(Float.floatToFloat16((float) number));
            case F32 -> (float) number;
            case F64 -> number;
        };
    }
}
