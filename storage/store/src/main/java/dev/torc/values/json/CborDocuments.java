package dev.torc.values.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser.NumberType;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import dev.torc.heap.SharedHeap;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/**
 * Converts RedisJSON's encoding 4 to JSON text. That encoding is CBOR, in which an array of numbers may be a typed
 * array (RFC 8746): a byte string whose tag gives the elements' format.
 */
public final class CborDocuments {
    // A typed array's tag has the bits 010FSELL: float, signed, little-endian, and the element's length.
    private static final int FIRST_TAG = 64;
    private static final int LAST_TAG = 86;
    private static final int FLOAT = 16;
    private static final int SIGNED = 8;
    private static final int LITTLE_ENDIAN = 4;
    private static final int LENGTH = 3;

    /** RedisJSON's own tag for little-endian bfloat16, which the RFC lacks. */
    private static final int BF16_TAG = 0x10000;

    /** The input, and the parser's copies of a string that fills it. */
    private static final long HEAP_PER_BYTE = 5;

    private static final CBORFactory CBOR = CBORFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Document.TEXT_MAX)
                    .maxNameLength(Document.TEXT_MAX)
                    .build())
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();
    private static final JsonFactory JSON = new JsonFactory();

    private CborDocuments() {}

    /** @throws JsonException if the bytes are not exactly one CBOR value that JSON can express */
    public static void toText(OpaqueBytes cbor, OpaqueBuffer text) {
        SharedHeap.PROCESS.require(HEAP_PER_BYTE * cbor.length(), 0);
        try (CBORParser in = CBOR.createParser(cbor.toArray(0, cbor.length()));
                JsonGenerator out = JSON.createGenerator(new Appender(text))) {
            do {
                copyToken(in, out);
                if (text.length() > Document.TEXT_MAX) {
                    throw Document.tooLarge();
                }
            } while (!in.getParsingContext().inRoot());
            if (in.nextToken() != null) {
                throw new JsonException("CBOR continues after its value");
            }
        } catch (IOException e) {
            throw new JsonException("damaged CBOR: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private static void copyToken(CBORParser in, JsonGenerator out) throws IOException {
        switch (in.nextToken()) {
            case null -> throw new JsonException("CBOR ends early");
            case VALUE_EMBEDDED_OBJECT -> copyTypedArray(in.getCurrentTag(), in.getBinaryValue(), out);
            case VALUE_NUMBER_INT -> {
                if (in.getBigIntegerValue().bitLength() > Long.SIZE) {
                    throw new JsonException("CBOR integer of more than 64 bits");
                }
                out.copyCurrentEvent(in);
            }
            case VALUE_NUMBER_FLOAT -> {
                if (in.getNumberType() == NumberType.BIG_DECIMAL) {
                    throw new JsonException("CBOR decimal fraction");
                }
                writeReal(in.getDoubleValue(), out);
            }
            default -> out.copyCurrentEvent(in);
        }
    }

    private static void copyTypedArray(int tag, byte[] bytes, JsonGenerator out) throws IOException {
        int format = tag == BF16_TAG ? FIRST_TAG | FLOAT | LITTLE_ENDIAN : tag;
        boolean isFloat = (format & FLOAT) != 0;
        int width = (isFloat ? 2 : 1) << (format & LENGTH);
        if (format < FIRST_TAG || format > LAST_TAG || width > Long.BYTES || bytes.length % width != 0) {
            throw new JsonException(
                    "CBOR string of " + bytes.length + " bytes with the tag " + tag + " (expected: a typed array)");
        }
        int unusedBits = Long.SIZE - width * Byte.SIZE;
        out.writeStartArray();
        for (int at = 0; at < bytes.length; at += width) {
            long bits = 0;
            for (int i = 0; i < width; i++) {
                bits = bits << Byte.SIZE | (bytes[at + ((format & LITTLE_ENDIAN) == 0 ? i : width - 1 - i)] & 0xFF);
            }
            if (isFloat) {
                writeReal(real(tag, width, bits), out);
            } else if ((format & SIGNED) != 0) {
                out.writeNumber(bits << unusedBits >> unusedBits);
            } else {
                out.writeNumber(Long.toUnsignedString(bits));
            }
        }
        out.writeEndArray();
    }

    private static double real(int tag, int width, long bits) {
        return switch (width) {
            case Double.BYTES -> Double.longBitsToDouble(bits);
            case Float.BYTES -> FloatPrecision.F32.shortest(Float.intBitsToFloat((int) bits));
            default ->
                tag == BF16_TAG
                        ? FloatPrecision.BF16.shortest(Float.intBitsToFloat((int) bits << Short.SIZE))
                        : FloatPrecision.F16.shortest(Float.float16ToFloat((short) bits));
        };
    }

    private static void writeReal(double number, JsonGenerator out) throws IOException {
        if (Double.isFinite(number)) {
            out.writeNumber(number);
        } else {
            out.writeNull(); // as RedisJSON does
        }
    }

    private static final class Appender extends OutputStream {
        private final OpaqueBuffer text;

        Appender(OpaqueBuffer text) {
            this.text = text;
        }

        @Override
        public void write(int octet) {
            text.addByte(octet);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            text.add(Arrays.copyOfRange(bytes, offset, offset + length));
        }
    }
}
