package dev.torc.protocol.client;

import dev.torc.memory.Memory;
import java.nio.charset.StandardCharsets;

/**
 * Finds where replies end in a stream of RESP2 or RESP3 that may be cut anywhere. Replies are not decoded. Event loops
 * use this class; code that may block uses {@link RespClient}. Each connection has its own scanner.
 *
 * <p>Nested replies need no stack: it is enough to count the values that are still to come.
 */
public final class ReplyScanner implements ReplyEnds {

    private static final long VALUES_MAX = 1L << 28;
    private static final long LENGTH_MAX = 1L << 40;
    private static final int DIGITS_MAX = 19;
    private static final byte[] NONE = {};

    private enum State {
        TYPE,
        LINE,
        LINE_FEED,
        BODY,
        BODY_END
    }

    private State state = State.TYPE;

    /** Type of the value that is being read. */
    private RespType type = RespType.NULL;

    /** Values still to come until the reply is complete; 0 between replies. */
    private long valuesLeft;

    private long bodyLeft;
    private int lineLength;
    private boolean hasNumber;
    private boolean isNegative;
    private int digits;
    private long value;

    /** Whether the reply's own type is known. Attributes may precede the reply. */
    private boolean isTyped;

    /** Whether the value that is being read is the reply itself, not an element of it. */
    private boolean isReply;

    private boolean isComplete;
    private RespType replyType = RespType.NULL;

    private byte[] error = NONE;
    private int errorLength;

    @Override
    public int scan(long address, int length) throws MalformedReplyException {
        isComplete = false;
        int at = 0;
        while (at < length && !isComplete) {
            switch (state) {
                case TYPE -> begin(Memory.getByte(address + at++));
                case LINE -> at += readLine(address + at, length - at);
                case LINE_FEED -> {
                    expect('\n', Memory.getByte(address + at++));
                    endLine();
                }
                case BODY -> {
                    int read = (int) Math.min(bodyLeft, length - at);
                    if (isReply && type == RespType.BULK_ERROR) {
                        for (int i = 0; i < read; i++) {
                            keepError(Memory.getByte(address + at + i));
                        }
                    }
                    at += read;
                    bodyLeft -= read;
                    state = bodyLeft == 0 ? State.BODY_END : State.BODY;
                }
                case BODY_END -> {
                    expect('\r', Memory.getByte(address + at++));
                    hasNumber = false;
                    state = State.LINE_FEED;
                }
            }
        }
        return at;
    }

    private void begin(byte first) throws MalformedReplyException {
        RespType known = RespType.of(first);
        if (known == null) {
            throw new MalformedReplyException(
                    String.format("byte 0x%02x where a reply begins (expected: a type of RESP)", first & 0xFF));
        }
        type = known;
        if (valuesLeft == 0) {
            valuesLeft = 1;
            isTyped = false;
        }
        isReply = !isTyped && valuesLeft == 1 && type != RespType.ATTRIBUTE;
        if (isReply) {
            isTyped = true;
            replyType = type;
            if (type.isError()) {
                error = error.length == 0 ? new byte[ERROR_MAX] : error;
                errorLength = 0;
            }
        }
        hasNumber = type == RespType.INTEGER || type.hasBody() || type.hasItems();
        isNegative = false;
        digits = 0;
        value = 0;
        lineLength = 0;
        state = State.LINE;
    }

    private int readLine(long address, int length) throws MalformedReplyException {
        for (int i = 0; i < length; i++) {
            byte b = Memory.getByte(address + i);
            if (b == '\r') {
                state = State.LINE_FEED;
                return i + 1;
            }
            if (hasNumber) {
                addDigit(b);
            } else if (isReply && type == RespType.ERROR) {
                keepError(b);
            }
            if (++lineLength > LINE_MAX) {
                throw new MalformedReplyException("a line of more than " + LINE_MAX + " bytes");
            }
        }
        return length;
    }

    private void addDigit(byte b) throws MalformedReplyException {
        if (b >= '0' && b <= '9' && digits < DIGITS_MAX) {
            value = value * 10 + (b - '0');
            digits++;
        } else if (b == '-' && lineLength == 0) {
            isNegative = true;
        } else if (b != '+' || lineLength != 0) {
            throw new MalformedReplyException(String.format("byte 0x%02x in a number", b & 0xFF));
        }
    }

    private void endLine() throws MalformedReplyException {
        if (!hasNumber) {
            endValue();
            return;
        }
        if (digits == 0) {
            throw new MalformedReplyException("a number without digits after '" + type.first() + "'");
        }
        if (type == RespType.INTEGER) {
            endValue();
        } else if (isNegative) {
            replyType = isReply ? RespType.NULL : replyType;
            endValue();
        } else if (value < 0 || value > LENGTH_MAX) {
            throw new MalformedReplyException("a length of " + Long.toUnsignedString(value));
        } else if (type.hasBody()) {
            bodyLeft = value;
            state = value == 0 ? State.BODY_END : State.BODY;
        } else {
            if (value > VALUES_MAX || valuesLeft + type.itemsPerCount() * value > VALUES_MAX) {
                throw new MalformedReplyException("a reply of more than " + VALUES_MAX + " values");
            }
            valuesLeft += type.itemsPerCount() * value;
            if (type == RespType.ATTRIBUTE) {
                state = State.TYPE; // an attribute's value is still to come
            } else {
                endValue();
            }
        }
    }

    private void endValue() {
        state = State.TYPE;
        valuesLeft--;
        isComplete = valuesLeft == 0;
    }

    private void keepError(byte b) {
        if (errorLength < ERROR_MAX) {
            error[errorLength++] = b;
        }
    }

    private static void expect(char expected, byte found) throws MalformedReplyException {
        if (found != expected) {
            throw new MalformedReplyException(
                    String.format("byte 0x%02x where a line ends (expected: CR LF)", found & 0xFF));
        }
    }

    @Override
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public long missing() {
        return state == State.BODY ? bodyLeft + 2 : 1;
    }

    @Override
    public RespType type() {
        return replyType;
    }

    @Override
    public String lastError() {
        return new String(error, 0, errorLength, StandardCharsets.ISO_8859_1);
    }
}
