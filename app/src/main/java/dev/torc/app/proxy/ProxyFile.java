package dev.torc.app.proxy;

import dev.torc.app.proxy.TextLines.Line;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Reads the proxy's configuration file: one option on each line, without its dashes. {@code #} begins a comment. Files
 * of twemproxy are accepted too.
 */
final class ProxyFile {
    /** An option's name, then its value behind blanks, an equals sign or both. */
    private static final Pattern OPTION = Pattern.compile("(?:--)?([A-Za-z0-9-]+)(?:(?:\\s*=\\s*|\\s+)(.*))?");

    private ProxyFile() {}

    /**
     * Returns the options of the file and the command line. The command line overrides the file.
     *
     * @param file null if there is none
     * @param arguments of the command line
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if an option is wrong; the message says why
     */
    static ProxyOptions read(@Nullable Path file, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>();
        String password = null;
        if (file != null) {
            List<Line> lines = TextLines.read(file);
            if (TwemproxyFile.match(lines)) {
                TwemproxyFile converted = new TwemproxyFile(file, lines);
                all.addAll(converted.options());
                password = converted.password();
            } else {
                for (Line line : lines) {
                    String option = option(line.text());
                    check(option, file, line);
                    all.add(option);
                }
            }
        }
        all.addAll(arguments);
        ProxyOptions options = parse(all).options();
        options.defaultPassword(password);
        return options;
    }

    /** Throws an exception that names the line if an option is wrong. */
    private static void check(String option, Path file, Line line) {
        try {
            parse(List.of(option));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ":" + line.number() + ": " + e.getMessage(), e);
        }
    }

    static ProxyCommand parse(List<String> options) {
        ProxyCommand command = new ProxyCommand();
        try {
            new CommandLine(command)
                    .setExpandAtFiles(false)
                    .setOverwrittenOptionsAllowed(true)
                    .parseArgs(options.toArray(String[]::new));
            return command;
        } catch (ParameterException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static String option(String line) {
        Matcher parts = OPTION.matcher(line);
        if (!parts.matches()) {
            return "--" + line;
        }
        String value = parts.group(2);
        return "--" + parts.group(1) + (value == null ? "" : "=" + unquoted(value));
    }

    static String unquoted(String value) {
        boolean isQuoted = value.length() > 1
                && (value.startsWith("\"") || value.startsWith("'"))
                && value.indexOf(value.charAt(0), 1) == value.length() - 1;
        return isQuoted ? value.substring(1, value.length() - 1) : value;
    }
}
