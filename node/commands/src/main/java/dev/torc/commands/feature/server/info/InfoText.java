package dev.torc.commands.feature.server.info;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of INFO. Clients get them as text {@code name:value} in sections. Metrics read the same values as numbers,
 * see {@link #number}.
 */
public final class InfoText {
    private static final String[] UNITS = {"B", "K", "M", "G", "T", "P", "E"};

    private final StringBuilder out = new StringBuilder(6000);
    private final Map<String, Number> numbers = new HashMap<>();
    private final Map<String, String> words = new HashMap<>();
    private final Map<String, ?> replaced;
    private final boolean keepsFields;

    /**
     * @param replaced values that the text shows instead of those that its fields are given
     * @param keepsFields whether {@link #number} and {@link #word} will be asked
     */
    InfoText(Map<String, ?> replaced, boolean keepsFields) {
        this.replaced = replaced;
        this.keepsFields = keepsFields;
    }

    /** Begins a section. */
    void section(String title) {
        if (!out.isEmpty()) {
            out.append("\r\n");
        }
        out.append("# ").append(title).append("\r\n");
    }

    InfoText field(String name, String value) {
        if (keepsFields) {
            words.put(name, value);
        }
        return line(name, value);
    }

    InfoText field(String name, long value) {
        if (keepsFields) {
            numbers.put(name, value);
        }
        if (replaced.containsKey(name)) {
            return line(name, "");
        }
        out.append(name).append(':').append(value).append("\r\n");
        return this;
    }

    /** Adds a field that says whether something succeeded: {@code ok} or {@code err}, as a number 1 or 0. */
    InfoText status(String name, boolean ok) {
        if (keepsFields) {
            numbers.put(name, ok ? 1 : 0);
        }
        return line(name, ok ? "ok" : "err");
    }

    private InfoText line(String name, String value) {
        String shown = replaced.get(name) instanceof Object other ? other.toString() : value;
        out.append(name).append(':').append(shown).append("\r\n");
        return this;
    }

    /** Adds fields that are always 0 in Torc. */
    InfoText zeros(String... names) {
        for (String name : names) {
            field(name, 0);
        }
        return this;
    }

    /** Adds a number with two digits behind the point. */
    InfoText decimal(String name, double value) {
        return decimal(name, value, 2);
    }

    InfoText decimal(String name, double value, int digits) {
        if (keepsFields) {
            numbers.put(name, value);
        }
        return line(name, fixed(value, digits));
    }

    /** Adds bytes, and the same with a unit as {@code name_human}. */
    InfoText bytes(String name, long bytes) {
        return field(name, bytes).field(name + "_human", human(bytes));
    }

    /** Returns a field's number, or null if it is a word or missing. */
    public @Nullable Number number(String name) {
        return numbers.get(name);
    }

    /** Returns a field's word, or "" if it is a number or missing. */
    public String word(String name) {
        return words.getOrDefault(name, "");
    }

    /** Returns the text that clients get. */
    @Override
    public String toString() {
        return out.toString();
    }

    /** Formats a number as C's {@code %.2f} does, with any number of digits. NaN becomes 0. */
    public static String fixed(double value, int digits) {
        if (Double.isNaN(value) || Double.isInfinite(value)) {
            return fixed(0, digits);
        }
        long scale = 1;
        for (int i = 0; i < digits; i++) {
            scale *= 10;
        }
        long scaled = Math.round(Math.abs(value) * scale);
        String fraction = Long.toString(scaled % scale + scale);
        return (value < 0 && scaled != 0 ? "-" : "") + scaled / scale + "." + fraction.substring(1);
    }

    /** Formats bytes with a unit as Redis does: {@code 512B}, {@code 1.50M}. */
    public static String human(long bytes) {
        if (bytes < 1024) {
            return bytes + "B";
        }
        int unit = Math.min((63 - Long.numberOfLeadingZeros(bytes)) / 10, UNITS.length - 1);
        return fixed((double) bytes / (1L << 10 * unit), 2) + UNITS[unit];
    }

    /** Returns {@code part} of {@code whole} in percent; 0 if the whole is 0. */
    static String percent(long part, long whole) {
        return fixed(whole == 0 ? 0 : 100.0 * part / whole, 2) + "%";
    }
}
