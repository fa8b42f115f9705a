package dev.torc.search.schema;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Reads the vectors that hashes and queries have as bytes. */
public final class Vectors {
    /** Maximum number of neighbours that a search asks for, or keeps in view. */
    public static final int NEIGHBOURS_MAX = 1_000_000;

    private static final int EXPONENT_BITS = 0x7F80_0000;

    private Vectors() {}

    /** Returns a blob's vector, or null if the blob has a wrong length. */
    public static float @Nullable [] decode(FieldType.Vector type, String blob) {
        if (blob.length() != bytes(type)) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(Latin1.bytes(blob)).order(ByteOrder.LITTLE_ENDIAN);
        float[] vector = new float[type.dimensions()];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = switch (type.element()) {
                case FLOAT32 -> bytes.getFloat();
                case FLOAT64 -> (float) bytes.getDouble();
                case FLOAT16 -> Float.float16ToFloat(bytes.getShort());
                case BFLOAT16 -> Float.intBitsToFloat(bytes.getShort() << 16);
                case INT8 -> bytes.get();
                case UINT8 -> Byte.toUnsignedInt(bytes.get());
            };
        }
        return vector;
    }

    /** Returns the length of a field's blobs. */
    public static int bytes(FieldType.Vector type) {
        return type.dimensions() * type.element().bytes();
    }

    /** Returns whether a vector has neither NaN nor an infinity, so that it has distances. */
    public static boolean isFinite(float[] vector) {
        // Only the highest exponent carries into the sign. The compiler can vectorise a loop without a branch.
        int carries = 0;
        for (float number : vector) {
            carries |= (Float.floatToRawIntBits(number) & EXPONENT_BITS) + Integer.lowestOneBit(EXPONENT_BITS);
        }
        return carries >= 0;
    }
}
