package dev.torc.follow.mysql;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/** The text of the log's dates and times. It allows the zero dates that MySQL allows. A TIMESTAMP is in UTC. */
final class TimeText {
    private TimeText() {}

    static String date(Bytes bytes) throws IOException {
        long bits = bytes.number(3);
        return date(bits >> 9, bits >> 5 & 15, bits & 31);
    }

    /** @param digits those of a second's fraction, as in the other methods */
    static String time(Bytes bytes, int digits) throws IOException {
        int fractionBits = Byte.SIZE * size(digits);
        long signed = bytes.bigEndian(3 + size(digits)) - (0x80_0000L << fractionBits);
        long bits = Math.abs(signed) >> fractionBits;
        return (signed < 0 ? "-" : "")
                + clock(bits >> 12, bits >> 6 & 63, bits & 63)
                + fraction(Math.abs(signed) - (bits << fractionBits), digits);
    }

    static String dateTime(Bytes bytes, int digits) throws IOException {
        long bits = bytes.bigEndian(5) - 0x80_0000_0000L;
        long months = bits >> 22;
        return date(months / 13, months % 13, bits >> 17 & 31) + " "
                + clock(bits >> 12 & 31, bits >> 6 & 63, bits & 63)
                + fraction(bytes.bigEndian(size(digits)), digits);
    }

    static String timestamp(Bytes bytes, int digits) throws IOException {
        long seconds = bytes.bigEndian(4);
        long fraction = bytes.bigEndian(size(digits));
        LocalDateTime time = LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
        return (seconds == 0 && fraction == 0
                        ? date(0, 0, 0)
                        : date(time.getYear(), time.getMonthValue(), time.getDayOfMonth()))
                + " " + clock(time.getHour(), time.getMinute(), time.getSecond()) + fraction(fraction, digits);
    }

    /** Each byte of a fraction has two digits. */
    private static int size(int digits) {
        return (digits + 1) / 2;
    }

    private static String date(long year, long month, long day) {
        return padded(year, 4) + "-" + padded(month, 2) + "-" + padded(day, 2);
    }

    private static String clock(long hour, long minute, long second) {
        return padded(hour, 2) + ":" + padded(minute, 2) + ":" + padded(second, 2);
    }

    private static String fraction(long value, int digits) {
        return digits == 0 ? "" : "." + padded(value, 2 * size(digits)).substring(0, digits);
    }

    private static String padded(long value, int digits) {
        String text = String.valueOf(value);
        return "0".repeat(Math.max(0, digits - text.length())) + text;
    }
}
