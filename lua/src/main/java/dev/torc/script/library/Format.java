package dev.torc.script.library;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.NumberText;
import dev.torc.script.value.Values;
import java.io.ByteArrayOutputStream;
import java.util.Locale;

/**
 * {@code string.format} with the conversions of C's {@code printf} that Lua supports. An instance is one conversion.
 *
 * @param precision number of digits after the point, or maximum length of a string; -1 if the format has none
 */
record Format(String flags, int width, int precision) {
    private static final String FLAGS = "-+ #0";
    private static final int LONG_TEXT = 100;

    static Object format(Arguments args) {
        LuaString template = args.string(1);
        ByteArrayOutputStream result = new ByteArrayOutputStream(template.length() + 16);
        int arg = 1;
        int i = 0;
        while (i < template.length()) {
            int c = template.at(i++);
            if (c != '%') {
                result.write(c);
            } else if (at(template, i) == '%') {
                result.write('%');
                i++;
            } else {
                int start = i;
                while (at(template, i) != 0 && FLAGS.indexOf(at(template, i)) >= 0) {
                    i++;
                }
                String flags = template.slice(start, i).toString();
                if (flags.length() > FLAGS.length()) {
                    throw new LuaError("invalid format (repeated flags)");
                }
                int widthStart = i;
                i = skipDigits(template, i);
                int width = number(template, widthStart, i);
                int precision = -1;
                if (at(template, i) == '.') {
                    int precisionStart = ++i;
                    i = skipDigits(template, i);
                    precision = number(template, precisionStart, i);
                }
                if (isDigit(at(template, i))) {
                    throw new LuaError("invalid format (width or precision too long)");
                }
                int conversion = at(template, i++);
                arg++;
                if (arg > args.count()) {
                    throw args.wrong(arg, "no value");
                }
                LuaString text = new Format(flags, width, precision).convert(conversion, args, arg);
                args.lua().allocate(text.length());
                result.writeBytes(text.bytes());
            }
        }
        args.lua().allocate(result.size());
        return LuaString.wrap(result.toByteArray());
    }

    private static int at(LuaString template, int i) {
        return i < template.length() ? template.at(i) : 0;
    }

    private static int skipDigits(LuaString template, int start) {
        int i = start;
        while (i < start + 2 && isDigit(at(template, i))) {
            i++;
        }
        return i;
    }

    private static boolean isDigit(int c) {
        return c >= '0' && c <= '9';
    }

    private static int number(LuaString template, int start, int end) {
        return start == end ? 0 : Integer.parseInt(template.slice(start, end).toString());
    }

    private LuaString convert(int conversion, Arguments args, int arg) {
        return switch (conversion) {
            case 'c' -> character(toInt(args.number(arg)) & 0xff);
            case 'd', 'i' -> whole(Values.toLong(args.number(arg)));
            case 'o' -> unsigned(Long.toOctalString(toUnsigned(args.number(arg))), "0");
            case 'u' -> unsigned(Long.toUnsignedString(toUnsigned(args.number(arg))), "");
            case 'x' -> unsigned(Long.toHexString(toUnsigned(args.number(arg))), "0x");
            case 'X' ->
                LuaString.of(unsigned(Long.toHexString(toUnsigned(args.number(arg))), "0x")
                        .toString()
                        .toUpperCase(Locale.ROOT));
            case 'e', 'E', 'f', 'g', 'G' -> {
                double number = args.number(arg);
                String text = NumberText.format(number, (char) conversion, precision, flags.contains("#"));
                yield LuaString.of(pad(text, !Double.isNaN(number) && !Double.isInfinite(number)));
            }
            case 'q' -> quoted(args.string(arg));
            case 's' -> string(args.string(arg));
            default -> throw new LuaError("invalid option '%" + upToNul(conversion) + "' to 'format'");
        };
    }

    private static String upToNul(int code) {
        return code == 0 ? "" : String.valueOf((char) code);
    }

    /** Converts a double to an unsigned long as C does. */
    private static long toUnsigned(double number) {
        return number >= 0x1p63 ? Values.toLong(number - 0x1p63) ^ Long.MIN_VALUE : Values.toLong(number);
    }

    private static int toInt(double number) {
        return number > -0x1p31 - 1 && number < 0x1p31 ? (int) number : Integer.MIN_VALUE;
    }

    private LuaString character(int code) {
        // Lua treats the result as a C string, which ends at a zero byte.
        String text = upToNul(code);
        int missing = Math.max(0, width - 1);
        return flags.contains("-")
                ? LuaString.of(code == 0 ? "" : text + " ".repeat(missing))
                : LuaString.of(" ".repeat(missing) + text);
    }

    private LuaString whole(long number) {
        String digits = digits(number < 0 ? Long.toString(number).substring(1) : Long.toString(number));
        return LuaString.of(pad((number < 0 ? "-" : "") + digits, precision < 0));
    }

    private LuaString unsigned(String plain, String prefix) {
        String digits = digits(plain);
        if (flags.contains("#") && (prefix.equals("0") ? !digits.startsWith("0") : !plain.equals("0"))) {
            digits = prefix + digits;
        }
        return LuaString.of(padUnsigned(digits, precision < 0));
    }

    private String digits(String plain) {
        if (precision == 0 && plain.equals("0")) {
            return "";
        }
        return "0".repeat(Math.max(0, precision - plain.length())) + plain;
    }

    /** Adds the sign that the flags demand, and pads the number to the width. */
    private String pad(String number, boolean mayHaveZeros) {
        boolean negative = number.startsWith("-");
        String sign = negative ? "-" : flags.contains("+") ? "+" : flags.contains(" ") ? " " : "";
        return fill(sign, negative ? number.substring(1) : number, mayHaveZeros);
    }

    private String padUnsigned(String number, boolean mayHaveZeros) {
        boolean hex = number.startsWith("0x");
        return fill(hex ? "0x" : "", hex ? number.substring(2) : number, mayHaveZeros);
    }

    private String fill(String sign, String digits, boolean mayHaveZeros) {
        int missing = Math.max(0, width - sign.length() - digits.length());
        if (flags.contains("-")) {
            return sign + digits + " ".repeat(missing);
        }
        return flags.contains("0") && mayHaveZeros
                ? sign + "0".repeat(missing) + digits
                : " ".repeat(missing) + sign + digits;
    }

    private LuaString string(LuaString given) {
        if (precision < 0 && given.length() >= LONG_TEXT) {
            return given;
        }
        int end = 0;
        while (end < given.length() && given.at(end) != 0 && (precision < 0 || end < precision)) {
            end++;
        }
        if (width <= end) {
            return given.slice(0, end);
        }
        String spaces = " ".repeat(width - end);
        String text = given.slice(0, end).toString();
        return LuaString.of(flags.contains("-") ? text + spaces : spaces + text);
    }

    private static LuaString quoted(LuaString text) {
        ByteArrayOutputStream result = new ByteArrayOutputStream(text.length() + 2);
        result.write('"');
        for (byte c : text.bytes()) {
            switch (c) {
                case '"', '\\', '\n' -> {
                    result.write('\\');
                    result.write(c);
                }
                case '\r' -> result.writeBytes(new byte[] {'\\', 'r'});
                case 0 -> result.writeBytes(new byte[] {'\\', '0', '0', '0'});
                default -> result.write(c);
            }
        }
        result.write('"');
        return LuaString.wrap(result.toByteArray());
    }
}
