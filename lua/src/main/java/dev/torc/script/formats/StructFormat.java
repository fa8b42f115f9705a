package dev.torc.script.formats;

import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;

/**
 * Walks over a format of {@code struct}.
 *
 * <table>
 *   <caption>Options</caption>
 *   <tr><td>{@code b B h H l L T}</td><td>integers of 1, 2, 8 and 8 bytes; capital letters are unsigned</td></tr>
 *   <tr><td>{@code i}n {@code I}n</td><td>integers of n bytes; 4 if there is no n</td></tr>
 *   <tr><td>{@code f d}</td><td>numbers of 4 and 8 bytes</td></tr>
 *   <tr><td>{@code s}</td><td>a string that ends at a zero byte</td></tr>
 *   <tr><td>{@code c}n</td><td>n bytes; 1 if there is no n; with 0 all of a string, or as many as the value before</td></tr>
 *   <tr><td>{@code x}</td><td>a zero byte</td></tr>
 *   <tr><td>{@code < >}</td><td>the lowest byte comes first, or last</td></tr>
 *   <tr><td>{@code !}n</td><td>values lie at multiples of their size, up to n; 8 if there is no n</td></tr>
 * </table>
 */
final class StructFormat {
    private static final int INTEGER_BYTES_MAX = 32;
    private static final int ALIGNMENT = 8;

    private final Arguments args;
    private final LuaString format;
    private int next;
    private char option;
    private int size;
    private boolean bigEndian;
    private int alignment = 1;

    /** Takes the format from the first argument. */
    StructFormat(Arguments args) {
        this.args = args;
        this.format = args.string(1);
    }

    /** Moves to the next option that stands for bytes. Returns false at the end. */
    boolean next() {
        while (next < format.length()) {
            option = (char) format.at(next++);
            switch (option) {
                case ' ' -> {}
                case '<' -> bigEndian = false;
                case '>' -> bigEndian = true;
                case '!' -> {
                    alignment = number(ALIGNMENT);
                    if (alignment == 0 || (alignment & (alignment - 1)) != 0) {
                        throw new LuaError("alignment " + alignment + " is not a power of 2");
                    }
                }
                default -> {
                    size = sizeOf(option);
                    return true;
                }
            }
        }
        return false;
    }

    private int sizeOf(char letter) {
        return switch (letter) {
            case 'b', 'B', 'x' -> 1;
            case 'h', 'H' -> 2;
            case 'f' -> 4;
            case 'l', 'L', 'T', 'd' -> 8;
            case 's' -> 0;
            case 'c' -> number(1);
            case 'i', 'I' -> {
                int bytes = number(4);
                if (bytes > INTEGER_BYTES_MAX) {
                    throw new LuaError("integral size " + bytes + " is larger than limit of " + INTEGER_BYTES_MAX);
                }
                yield bytes;
            }
            default -> throw args.wrong(1, "invalid format option '" + letter + "'");
        };
    }

    private int number(int otherwise) {
        if (next >= format.length() || !NumberScan.isDigit(format.at(next))) {
            return otherwise;
        }
        long value = 0;
        while (next < format.length() && NumberScan.isDigit(format.at(next))) {
            value = 10 * value + format.at(next++) - '0';
            if (value > Integer.MAX_VALUE) {
                throw new LuaError("integral size overflow");
            }
        }
        return (int) value;
    }

    char option() {
        return option;
    }

    int size() {
        return size;
    }

    boolean isSigned() {
        return Character.isLowerCase(option);
    }

    boolean bigEndian() {
        return bigEndian;
    }

    /** Returns the number of bytes to skip so that the option's value is aligned. */
    int padding(long position) {
        int unit = Math.min(size, alignment);
        return unit == 0 || option == 'c' ? 0 : (int) (unit - (position & (unit - 1)) & (unit - 1));
    }
}
