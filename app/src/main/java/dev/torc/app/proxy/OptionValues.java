package dev.torc.app.proxy;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;

/** Reads and checks the values that several groups of the proxy's options have. */
final class OptionValues {
    /** Removes blanks from lists and pairs: {@code a = host1:1, host2:1} becomes {@code a=host1:1,host2:1}. */
    static final class ListText implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text.strip().replaceAll("\\s*([,=])\\s*", "$1");
        }
    }

    private OptionValues() {}

    static void checkOnce(String option, List<String> names) {
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (!seen.add(name)) {
                throw new IllegalArgumentException(option + " " + name + " twice (expected: once)");
            }
        }
    }

    /**
     * Returns the first line of a password file. Passwords cannot be options, since all users of the machine see a
     * process's arguments.
     */
    static @Nullable String firstLine(@Nullable Path file) throws IOException {
        if (file == null) {
            return null;
        }
        String line = TextFile.password(file);
        if (line.isEmpty()) {
            throw new IOException("no password in " + file + " (expected: in its first line)");
        }
        return line;
    }
}
