package dev.torc.plan;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The measured costs of one operation on a node. {@code bench/capacity} measures them and prints the file that they are
 * read from.
 *
 * <p>Processor times are in µs on one core, of all threads of the process together. All requests in a packet share its
 * cost.
 *
 * @param packet for each packet of requests: system calls and wake-ups
 * @param read for each GET, beside its packet
 * @param write for each SET, beside its packet
 * @param kilobyte for each 1000 bytes of a value, read or written
 * @param send additional cost of a SET on its primary, for each replica
 * @param apply cost of a SET on a replica
 * @param loops factor for all costs if a node has several event loops; 1 for no difference
 * @param entryBytes memory of an entry beside key and value
 * @param processBytes memory of a node's process without data
 */
record Costs(
        double packet,
        double read,
        double write,
        double kilobyte,
        double send,
        double apply,
        double loops,
        double entryBytes,
        double processBytes) {
    private static final String FILE = "costs.properties";

    static Costs measured() {
        Properties values = new Properties();
        try (InputStream file = Costs.class.getResourceAsStream(FILE)) {
            if (file == null) {
                throw new IllegalStateException(FILE + " is missing");
            }
            values.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Costs(
                number(values, "packet-us"),
                number(values, "read-us"),
                number(values, "write-us"),
                number(values, "kilobyte-us"),
                number(values, "send-us"),
                number(values, "apply-us"),
                number(values, "loops-factor"),
                number(values, "entry-bytes"),
                number(values, "process-bytes"));
    }

    private static double number(Properties values, String name) {
        String text = values.getProperty(name);
        if (text == null) {
            throw new IllegalStateException(FILE + " has no " + name);
        }
        return Double.parseDouble(text);
    }
}
