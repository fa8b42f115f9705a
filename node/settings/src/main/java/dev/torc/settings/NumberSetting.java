package dev.torc.settings;

import dev.torc.protocol.text.Numbers;
import java.util.List;

/** A whole number: a count, an amount of memory, a share of it, or a file mode. */
public final class NumberSetting extends Setting<Long> {
    enum Form {
        INTEGER("argument couldn't be parsed into an integer"),
        /** Bytes, with an optional unit; shown unsigned. */
        MEMORY("argument must be a memory value"),
        /** Bytes with an optional unit, or a negative number that turns something off. */
        MEMORY_OR_INTEGER("argument couldn't be parsed into an integer"),
        /** Bytes, or a percentage, which is stored as a negative number. */
        MEMORY_OR_PERCENT("argument must be a memory or percent value"),
        OCTAL("argument couldn't be parsed as an octal number");

        private final String complaint;

        Form(String complaint) {
            this.complaint = complaint;
        }
    }

    final Form form;
    final long least;
    final long most;
    private long clampedFrom = Long.MIN_VALUE;
    private long clampedTo = Long.MAX_VALUE;
    private volatile long number;

    /** @param most the upper bound; {@link #UNBOUNDED} for memory up to 2⁶⁴ - 1 */
    NumberSetting(Spec spec, Form form, long defaultValue, long least, long most) {
        super(spec, defaultValue);
        this.form = form;
        this.least = least;
        this.most = most;
        number = defaultValue;
    }

    /** As an upper bound: every unsigned value is allowed. */
    static final long UNBOUNDED = -1;

    /** Makes values that are allowed but beyond these limits take the nearer limit. */
    NumberSetting clampedTo(long low, long high) {
        clampedFrom = low;
        clampedTo = high;
        return this;
    }

    /**
     * Returns the value, in bytes for memory. What does not fit in a long becomes its largest value. A percentage is
     * negative, see {@link #bytesOf}.
     */
    public long longValue() {
        return number;
    }

    /** Returns the value of a setting whose bounds fit in an int. */
    public int intValue() {
        return Math.toIntExact(number);
    }

    /** Returns the bytes of a setting that may be a percentage of {@code whole} bytes. */
    public long bytesOf(long whole) {
        long value = number;
        return value >= 0 ? value : (long) (whole * (-value / 100.0));
    }

    @Override
    void store(Long newValue) {
        super.store(newValue);
        number = most == UNBOUNDED && newValue < 0 ? Long.MAX_VALUE : newValue;
    }

    @Override
    Long parse(List<String> words) throws InvalidValueException {
        long parsed = parse(words.getFirst());
        if (parsed < 0 && form == Form.MEMORY_OR_PERCENT) {
            if (parsed < least) {
                throw new InvalidValueException("percentage argument must be less or equal to " + -least);
            }
            return parsed;
        }
        if (most != UNBOUNDED && (parsed < least || parsed > most)) {
            int radix = form == Form.OCTAL ? 8 : 10;
            throw new InvalidValueException("argument must be between " + Long.toString(least, radix) + " and "
                    + Long.toString(most, radix) + " inclusive");
        }
        return Math.clamp(parsed, clampedFrom, clampedTo);
    }

    private long parse(String text) throws InvalidValueException {
        Long parsed = switch (form) {
            case INTEGER -> Numbers.parseLong(text);
            case MEMORY_OR_INTEGER -> text.startsWith("-") ? Numbers.parseLong(text) : CText.memory(text);
            case OCTAL -> CText.integer(text, 8, false);
            case MEMORY, MEMORY_OR_PERCENT -> CText.memory(text);
        };
        if (parsed == null && form == Form.MEMORY_OR_PERCENT && text.endsWith("%")) {
            Long percent = Numbers.parseLong(text.substring(0, text.length() - 1));
            parsed = percent == null || percent < 0 ? null : -percent;
        }
        if (parsed == null) {
            throw new InvalidValueException(form.complaint);
        }
        return parsed;
    }

    @Override
    String text(Long shown) {
        return switch (form) {
            case INTEGER, MEMORY_OR_INTEGER -> Long.toString(shown);
            case OCTAL -> Long.toOctalString(shown);
            case MEMORY -> Long.toUnsignedString(shown);
            case MEMORY_OR_PERCENT -> shown < 0 ? -shown + "%" : Long.toString(shown);
        };
    }

    @Override
    void rewrite(Rewriter rewriter) {
        boolean inUnits = form == Form.MEMORY || (form == Form.MEMORY_OR_PERCENT && value() >= 0);
        rewriter.line(name(), inUnits ? CText.memoryText(value()) : text(), !isDefault());
    }
}
