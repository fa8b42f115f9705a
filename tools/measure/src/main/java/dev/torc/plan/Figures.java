package dev.torc.plan;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/** The figures of a benchmark, from a file of properties in this package. */
record Figures(String file, Properties values) {
    static Figures read(String file) {
        Properties values = new Properties();
        try (InputStream in = Figures.class.getResourceAsStream(file)) {
            if (in == null) {
                throw new IllegalStateException(file + " is missing");
            }
            values.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Figures(file, values);
    }

    double number(String name) {
        String text = values.getProperty(name);
        if (text == null) {
            throw new IllegalStateException(file + " has no " + name);
        }
        return Double.parseDouble(text);
    }
}
