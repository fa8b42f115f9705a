package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * The bytes of an entry: the score, the name, the value. Names and values start with a code, see {@link Strings}.
 *
 * @param scoreBytes 8 for a double, 4 for an integer, or 0 if entries have no score
 * @param hasValue whether a value follows the name
 */
record EntryForm(int scoreBytes, boolean hasValue) {
    boolean hasShortScore() {
        return scoreBytes == Integer.BYTES;
    }

    int nameCode(long entry) {
        return Strings.code(entry + scoreBytes);
    }

    long name(long entry) {
        long at = entry + scoreBytes;
        return at + Strings.codeSize(Strings.code(at));
    }

    double score(long entry) {
        return hasShortScore() ? Memory.getInt(entry) : Double.longBitsToDouble(Memory.getLong(entry));
    }

    int valueLength(long entry) {
        return Strings.code(Strings.end(entry + scoreBytes));
    }

    long value(long entry) {
        long at = Strings.end(entry + scoreBytes);
        return at + Strings.codeSize(Strings.code(at));
    }

    int size(long entry) {
        long end = Strings.end(entry + scoreBytes);
        return (int) ((hasValue ? Strings.end(end) : end) - entry);
    }

    long sizeFor(int nameCode, int valueLength) {
        long size = (long) scoreBytes + Strings.codeSize(nameCode) + Strings.length(nameCode);
        return hasValue ? size + Strings.codeSize(valueLength) + valueLength : size;
    }

    void write(long to, double score, long name, int nameCode, long value, int valueLength) {
        if (hasShortScore()) {
            Memory.putInt(to, (int) score);
        } else if (scoreBytes > 0) {
            Memory.putLong(to, Double.doubleToRawLongBits(score));
        }
        long at = Strings.put(to + scoreBytes, nameCode);
        Memory.copy(name, at, Strings.length(nameCode));
        if (hasValue) {
            at = Strings.put(at + nameCode, valueLength);
            Memory.copy(value, at, valueLength);
        }
    }

    /** Compares an entry with a score, if entries have one, and then with a name. */
    int compare(long entry, double score, long name, int nameLength) {
        if (scoreBytes > 0) {
            double own = score(entry);
            if (own != score) {
                return own < score ? -1 : 1;
            }
        }
        return Bytes.compare(name(entry), nameCode(entry), name, nameLength);
    }
}
